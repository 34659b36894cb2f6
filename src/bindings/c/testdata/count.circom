pragma circom 2.0.0;

// Never returns for a negative number.
function count_to(n) {
    var i = 0;
    while (i != n) {
        i++;
    }
    return i;
}

// Has no public signals. A large index reads beyond the memory of the program.
template Count() {
    signal input n;
    signal input index;
    signal counted;
    signal digit;
    var digits[2] = [0, 1];
    log("counting to", n);
    counted <-- count_to(n);
    digit <-- digits[index];
    log("done");
    counted === n;
    digit * digit === index;
}

component main = Count();
