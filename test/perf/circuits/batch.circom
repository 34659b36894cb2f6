pragma circom 2.0.0;
include "circomlib/circuits/poseidon.circom";

// The sum of the hashes of a batch of pairs. Unused slots are filled with zeros, which makes them
// padding. With --O1, 2,000 slots need a domain of 2^20.
template Batch(slots) {
    signal input pairs[slots][2];
    signal output sum;
    component hash[slots];
    var total = 0;
    for (var i = 0; i < slots; i++) {
        hash[i] = Poseidon(2);
        hash[i].inputs <== pairs[i];
        total += hash[i].out;
    }
    sum <== total;
}

component main = Batch(2000);
