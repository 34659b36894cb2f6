pragma circom 2.0.0;

// The input must be below 4. A graph has lost that assertion, so only the proof can fail.
template Bounded() {
    signal input x;
    signal output bits[2];
    for (var i = 0; i < 2; i++) {
        bits[i] <-- (x >> i) & 1;
        bits[i] * (bits[i] - 1) === 0;
    }
    x === bits[0] + 2 * bits[1];
}

component main = Bounded();
