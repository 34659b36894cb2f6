pragma circom 2.0.0;

// Circuits of any size with one trait each. ../shapes.mjs adds the main component.

// n public signals. The first is in a constraint, and the others are in none.
template Signals(n) {
    signal input given[n];
    signal input x;
    signal square <== x * x;
    if (n > 0) given[0] === square;
}

// Products of long linear combinations, with constants and with coefficients of both signs, and an unused input.
template Sums(n) {
    signal input unused;
    signal input x[n];
    signal output product;
    signal output sum;
    var left = 7;
    var right = -1;
    for (var i = 0; i < n; i++) {
        left += (i + 2) * x[i];
        if (i % 3 != 1) right -= x[i] / (i + 1);
    }
    product <== left * right;
    sum <== product + 3 * left + 5;
}

// Full rounds as in Poseidon, on two cells: add constants, take fifth powers, mix by a Cauchy matrix.
template Rounds(n) {
    signal input x[2];
    signal output hash;
    signal second[n][2];
    signal fourth[n][2];
    signal fifth[n][2];
    var state[2] = [x[0], x[1]];
    for (var round = 0; round < n; round++) {
        for (var i = 0; i < 2; i++) {
            var cell = state[i] + 5 ** (200 + 2 * round + i);
            second[round][i] <== cell * cell;
            fourth[round][i] <== second[round][i] * second[round][i];
            fifth[round][i] <== fourth[round][i] * cell;
        }
        for (var i = 0; i < 2; i++) state[i] = fifth[round][0] / (i + 2) + fifth[round][1] / (i + 3);
    }
    hash <== state[0];
}
