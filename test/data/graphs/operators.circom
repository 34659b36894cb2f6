pragma circom 2.0.0;

// The first 25 outputs of ../programs/operators.circom. A graph cannot hold the loops of the others.
template Operators() {
    signal input a;
    signal input b;
    signal output out[25];
    out[0] <-- a + b;
    out[1] <-- a - b;
    out[2] <-- a * b;
    out[3] <-- a / b;
    out[4] <-- b != 0 ? a \ b : 7;
    out[5] <-- b != 0 ? a % b : 7;
    out[6] <-- a ** (b & 31);
    out[7] <-- -a;
    out[8] <-- a << b;
    out[9] <-- a >> b;
    out[10] <-- a << 3;
    out[11] <-- a >> 200;
    out[12] <-- a & b;
    out[13] <-- a | b;
    out[14] <-- a ^ b;
    out[15] <-- ~a;
    out[16] <-- a && b;
    out[17] <-- a || b;
    out[18] <-- !a;
    out[19] <-- a == b;
    out[20] <-- a != b;
    out[21] <-- a < b;
    out[22] <-- a > b;
    out[23] <-- a <= b;
    out[24] <-- a >= b;
}

component main = Operators();
