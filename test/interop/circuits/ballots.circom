pragma circom 2.0.0;

include "circomlib/circuits/bitify.circom";
include "circomlib/circuits/comparators.circom";

// Counts private ballots. Empty ones make nearly all wires 0, and skip the inversions, divisions and powers.
template Ballots(n) {
    signal input choices[n], weights[n], tokens[n];
    signal output valid;

    signal pairs[n], squares[n], thirds[n], rests[n];
    component bits[n], is_blank[n];
    for (var i = 0; i < n; i++) {
        // A choice is 0, 1 or 2, although its first constraint looks like that of a bit in the key.
        pairs[i] <== choices[i] * (choices[i] - 1);
        pairs[i] * (choices[i] - 2) === 0;
        bits[i] = Num2Bits(8);
        bits[i].in <== weights[i];
        is_blank[i] = IsZero();
        is_blank[i].in <== tokens[i];
        squares[i] <== tokens[i] * tokens[i];
        thirds[i] <-- (tokens[i] \ 3) ** tokens[i];
        rests[i] <== tokens[i] - 3 * thirds[i];
    }
    valid <== 1;
}

component main = Ballots(32);
