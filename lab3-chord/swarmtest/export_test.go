package swarmtest

var NewFile = newFile
