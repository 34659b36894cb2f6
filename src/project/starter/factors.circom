pragma circom 2.0.0;

// Requires that 0 <= in < 2^n. Signals are numbers modulo a large prime, so without such a check a
// "factor" could be a fraction.
template FitsBits(n) {
    signal input in;
    signal bits[n];
    var sum = 0;
    for (var i = 0; i < n; i++) {
        // <-- only tells an honest prover what to choose. The two === are what binds a dishonest one.
        bits[i] <-- (in >> i) & 1;
        bits[i] * (bits[i] - 1) === 0;
        sum += bits[i] * 2 ** i;
    }
    sum === in;
}

// Proves that the public product is no prime, and keeps its two factors secret.
template Factors(n) {
    signal input a;
    signal input b;
    signal output product;

    component aInRange = FitsBits(n);
    component bInRange = FitsBits(n);
    aInRange.in <== a - 2;
    bInRange.in <== b - 2;
    product <== a * b;
}

component main = Factors(64);
