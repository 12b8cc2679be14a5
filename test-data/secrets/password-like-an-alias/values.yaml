password: "*Zq7Pw9xK2mVb4RtY"
