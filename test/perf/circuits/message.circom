pragma circom 2.0.0;

include "circomlib/circuits/bitify.circom";
include "circomlib/circuits/poseidon.circom";

// Checks that a padded private message consists of bytes, and publishes a salted commitment to it.
// A block has 7 words of 31 bytes.
template Message(blocks) {
    signal input bytes[blocks * 217];
    signal input salt;
    signal output commitment;

    component bits[blocks * 217];
    component hashes[blocks];
    for (var block = 0; block < blocks; block++) {
        hashes[block] = Poseidon(8);
        hashes[block].inputs[7] <== block == 0 ? salt : hashes[block - 1].out;
        for (var word = 0; word < 7; word++) {
            var packed = 0;
            for (var i = (block * 7 + word) * 31; i < (block * 7 + word + 1) * 31; i++) {
                bits[i] = Num2Bits(8);
                bits[i].in <== bytes[i];
                packed = packed * 256 + bytes[i];
            }
            hashes[block].inputs[word] <== packed;
        }
    }
    commitment <== hashes[blocks - 1].out;
}

component main = Message(8);
