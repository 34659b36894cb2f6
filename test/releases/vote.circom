pragma circom 2.0.0;

function spin(rounds) {
    var x = 3;
    for (var i = 0; i < rounds; i++) x = x * x + i;
    return x;
}

// The product of a public number and a secret one other than 0. Many rounds keep a worker busy.
template Vote() {
    signal input a, b, rounds;
    signal output product <== a * b;
    signal inverse <-- b == 0 ? 0 : 1 / b;
    inverse * b === 1;
    signal spun <-- spin(rounds);
    signal used <== spun * rounds;
}

component main {public [a]} = Vote();
