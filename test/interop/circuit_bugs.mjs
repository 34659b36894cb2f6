// Circuits with one fault each. A line that ends in "// faulty" is only in the faulty version, and one that ends in
// "// repaired" only in the other. `finds` has the ids that the faulty version must get, and no others.

const pool = (step, direction, change) => `
  signal input root, withdrawn, amount, secret, change, changeSecret, siblings[2], isRight[2];
  signal nodes[3], left[2], right[2];
  nodes[0] <== Poseidon(2)([amount, secret]);
  for (var i = 0; i < 2; i++) {
    isRight[i] * (isRight[i] - 1) === 0; ${direction}
    left[i] <== nodes[i] + isRight[i] * (siblings[i] - nodes[i]); ${step}
    right[i] <== nodes[i] + siblings[i] - left[i]; ${step}
    ${step && "left[i] <-- isRight[i] ? siblings[i] : nodes[i]; right[i] <-- isRight[i] ? nodes[i] : siblings[i]; // faulty"}
    nodes[i + 1] <== Poseidon(2)([left[i], right[i]]);
  }
  root === nodes[2];
  _ <== Num2Bits(64)(amount);
  _ <== Num2Bits(64)(withdrawn);
  _ <== Num2Bits(64)(change); ${change}
  amount === withdrawn + change;
  signal output changeNote <== Poseidon(2)([change, changeSecret]);`;

// It looks like a hash to the checker, and compiles much sooner than Poseidon.
const scramble = `template Scramble(n) {
  signal input in[n];
  signal states[21];
  states[0] <== in[0];
  for (var i = 0; i < 20; i++) states[i + 1] <== (states[i] + in[i % n] + i) * states[i] + in[(i + 1) % n];
  signal output out <== states[20];
}`;

export const bugs = {
  pool_step: {
    body: pool("// repaired", "", ""),
    public: "root, withdrawn",
    finds: [
      "unused_input:main.secret",
      "unused_input:main.siblings",
      "unused_input:main.isRight",
      "unused_result:main.nodes",
      "free_signal:main.left",
      "free_signal:main.right",
    ],
  },
  pool_direction: { body: pool("", "// repaired", ""), public: "root, withdrawn", finds: ["selector_not_bit:main.isRight"] },
  pool_change: { body: pool("", "", "// repaired"), public: "root, withdrawn", finds: ["unbounded_term:main.change"] },
  arrow: {
    body: `signal input secret;
      signal output nullifier <-- secret * secret; // faulty
      signal output nullifier <== secret * secret; // repaired`,
    finds: ["not_unique:main.nullifier", "unused_input:main.secret"],
  },
  quotient: {
    body: `signal input a, b;
      signal output q <-- b == 0 ? 0 : a / b;
      q * b === a;
      signal isZero <== IsZero()(b); isZero === 0; // repaired`,
    finds: ["not_unique:main.q"],
  },
  remainder: {
    body: `signal input a, b;
      _ <== Num2Bits(32)(b);
      signal output q <-- b == 0 ? 0 : a \\ b;
      signal r <-- b == 0 ? 0 : a % b;
      _ <== Num2Bits(32)(q);
      _ <== Num2Bits(32)(r);
      a === q * b + r;
      signal isZero <== IsZero()(b); isZero === 0;
      signal isLess <== LessThan(32)([r, b]); isLess === 1; // repaired`,
    finds: ["not_unique:main.r"],
  },
  running_total: {
    body: `signal input number;
      signal output digits[2];
      signal terms[2], totals[3], isDigit[2];
      totals[0] <== 0;
      for (var i = 0; i < 2; i++) {
        digits[i] <-- number \\ 5 ** i % 5;
        _ <== Num2Bits(3)(digits[i]);
        isDigit[i] <== LessThan(3)([digits[i], 5]); isDigit[i] === 1; // repaired
        terms[i] <== digits[i] * 5 ** i;
        totals[i + 1] <== totals[i] + terms[i];
      }
      totals[2] === number;`,
    finds: ["not_unique:main.digits", "only_asserted:main"],
  },
  square_root: {
    body: `signal input square;
      signal output root <-- sqrt(square);
      root * root === square;
      _ <== Num2Bits(100)(root); // repaired`,
    finds: ["not_unique:main.root"],
  },
  selection: {
    body: `signal input index, values[3];
      signal hit[3], terms[3];
      for (var i = 0; i < 3; i++) {
        hit[i] <-- index == i;
        hit[i] * (index - i) === 0;
        terms[i] <== hit[i] * values[i];
      }
      hit[0] + hit[1] + hit[2] === 1; // repaired
      signal output chosen <== terms[0] + terms[1] + terms[2];`,
    finds: ["not_unique:main.hit"],
  },
  // The faulty version compares with a number above r - 1, so that it has AliasCheck's shape and not its effect.
  alias: {
    body: `signal input x;
      signal bits[254] <== Num2Bits(254)(x);
      AliasCheck()(bits); // repaired
      signal isLarge <== Exceeds()(bits); isLarge === 0; // faulty
      signal output isOdd <== bits[0];`,
    templates: `template Exceeds() {
      signal input in[254];
      signal parts[127];
      var sum = 0;
      for (var i = 0; i < 127; i++) {
        var limit = i == 126 ? 3 : 1, less = 1 << i, more = (1 << 128) - less, value[4];
        for (var d = 0; d < 4; d++) value[d] = d > limit ? more : (d < limit ? less : 0);
        parts[i] <== (value[3] - value[2] - value[1] + value[0]) * in[2 * i] * in[2 * i + 1]
          + (value[1] - value[0]) * in[2 * i] + (value[2] - value[0]) * in[2 * i + 1] + value[0];
        sum += parts[i];
      }
      signal bits[135] <== Num2Bits(135)(sum);
      signal output out <== bits[127];
    }`,
    finds: ["not_unique:main.bits"],
  },
  comparator: {
    body: `signal input age, limit;
      _ <== Num2Bits(8)(age);
      _ <== Num2Bits(8)(limit); // repaired
      signal isOld <== GreaterEqThan(8)([age, limit]);
      isOld === 1;`,
    finds: ["unbounded_operand:main.limit"],
  },
  packing: {
    body: `signal input bytes[3];
      for (var i = 0; i < 3; i++) _ <== Num2Bits(8)(bytes[i]); // repaired
      signal output packed <== bytes[0] + 256 * bytes[1] + 65536 * bytes[2];`,
    finds: ["overlapping_values:main.bytes"],
  },
  withdrawal: {
    body: `signal input balance, amount;
      _ <== Num2Bits(64)(balance);
      _ <== Num2Bits(64)(amount);
      signal isCovered <== LessEqThan(64)([amount, balance]); isCovered === 1; // repaired
      signal output left <== balance - amount;`,
    finds: ["unbounded_term:main.left"],
  },
  assertion: {
    body: `signal input x;
      assert(x < 2 ** 32);
      _ <== Num2Bits(32)(x); // repaired
      signal output square <== x * x;`,
    finds: ["only_asserted:main"],
  },
  much_used_test: {
    body: `signal input x, values[60];
      signal isZero <-- x == 0; // faulty
      signal isZero <== IsZero()(x); // repaired
      signal output kept[60];
      for (var i = 0; i < 60; i++) kept[i] <== isZero * values[i] + x;`,
    finds: ["not_unique:main.isZero"],
  },
  fixed_point: {
    body: `signal input whole, fraction, product;
      _ <== Num2Bits(32)(whole); _ <== Num2Bits(32)(fraction); // repaired
      whole * 10 ** 18 + fraction === product;`,
    public: "product",
    finds: ["overlapping_values:main.whole", "overlapping_values:main.fraction"],
  },
  flag: {
    body: `signal input role, secret, square;
      signal isAdmin <-- role == 7; isAdmin * (isAdmin - 1) === 0; // faulty
      signal isAdmin <== IsEqual()([role, 7]); // repaired
      signal isOwner <== IsEqual()([secret * secret, square]);
      isAdmin + isOwner - isAdmin * isOwner === 1;`,
    public: "square",
    finds: ["free_signal:main.isAdmin", "unused_input:main.role"],
  },
  three_values: {
    body: `signal input vote, first, second;
      first === second;
      signal partial <== vote * (vote - 1); partial * (vote - 2) === 0; // repaired
      signal output isLow <== LessThan(2)([vote, 2]);`,
    public: "first, second",
    finds: ["unbounded_operand:main.vote"],
  },
  skip: {
    body: `signal input secret, square;
      signal input skip; // faulty
      var skip = 0; // repaired
      signal difference <== secret * secret - square;
      difference * (1 - skip) === 0;`,
    public: "square",
    finds: ["optional_check:main.skip"],
  },
  formula: {
    templates: scramble,
    body: `signal input a, b, commitment;
      signal copy;
      signal product <-- a * b; // faulty
      signal product <== a * b; // repaired
      copy <== product;
      signal hash <== Scramble(3)([copy, a, b]);
      commitment === hash;`,
    public: "commitment",
    finds: ["free_signal:main.product"],
  },
  half_test: {
    templates: scramble,
    body: `signal input index, first, second, commitment;
      signal isFirst <-- index == 0; index * isFirst === 0; // faulty
      signal isFirst <== IsZero()(index); // repaired
      signal chosen <== isFirst * (first - second) + second;
      signal hash <== Scramble(2)([chosen, index]);
      commitment === hash;`,
    public: "commitment",
    finds: ["free_signal:main.isFirst"],
  },
  loose_bits: {
    body: `signal input x;
      signal bits[8];
      var sum = 0;
      for (var i = 0; i < 8; i++) { bits[i] <-- (x >> i) & 1; bits[i] * (bits[i] - 1) === 0; sum += bits[i] * 2 ** i; }
      sum === x; // repaired
      signal output square <== x * x;`,
    finds: ["free_signal:main.bits"],
  },
  unchecked_hash: {
    templates: scramble,
    body: `signal input secret, commitment;
      signal hash <== Scramble(1)([secret]);
      hash === commitment; // repaired
      signal output nullifier <== Scramble(2)([secret, commitment]);`,
    public: "commitment",
    finds: ["unused_result:main.hash"],
  },
  copied_result: {
    body: `signal input a, b, c;
      signal product <== a * b;
      signal total <-- product; // faulty
      signal total <== product; // repaired
      total === 35;
      signal output y <== a * c + b;`,
    finds: ["only_asserted:main.total", "only_asserted:main"],
  },
  asserted_hint: {
    body: `signal input from, to;
      _ <== Num2Bits(32)(from); _ <== Num2Bits(32)(to);
      signal isLater <-- to > from; // faulty
      signal isLater <== LessThan(32)([from, to]); // repaired
      isLater === 1;
      signal output y <== from * to;`,
    finds: ["only_asserted:main.isLater", "only_asserted:main"],
  },
  nonzero_hash: {
    templates: scramble,
    body: `signal input a, b;
      signal isZero <== IsZero()(Scramble(2)([a, b]));
      isZero === 0; // repaired`,
    finds: ["unused_verdict:main.isZero", "unused_input:main.a", "unused_input:main.b"],
  },
  packed_flag: {
    body: `signal input nonce, reveals, chain, epoch;
      _ <== Num2Bits(8)(nonce); _ <== Num2Bits(8)(chain); _ <== Num2Bits(8)(epoch);
      reveals * (reveals - 1) === 0; // repaired
      signal output control <== reveals * nonce + 256 * reveals + 512 * chain + 2 ** 17 * epoch;`,
    finds: ["overlapping_values:main.reveals"],
  },
  swap: {
    body: `signal input left, right, swaps;
      swaps * (swaps - 1) === 0; // repaired
      signal shift <-- (right - left) * swaps; // faulty
      signal shift <== (right - left) * swaps; // repaired
      signal output first <== left + shift;
      signal output second <== right - shift;`,
    finds: ["not_unique:main.shift", "unused_input:main.swaps"],
  },
  verdict: {
    body: `signal input a, b;
      signal output product <== a * b;
      signal isSame <== IsEqual()([a, b]);
      isSame === 0; // repaired`,
    finds: ["unused_verdict:main.isSame"],
  },
  enabled: {
    body: `signal input secret, square;
      signal input enabled; // faulty
      var enabled = 1; // repaired
      ForceEqualIfEnabled()(enabled, [secret * secret, square]);`,
    public: "square",
    finds: ["optional_check:main.enabled"],
  },
};

export function sourceOf({ body, public: signals, templates = "" }, version) {
  const other = version === "faulty" ? "// repaired" : "// faulty";
  return [
    "pragma circom 2.1.0;",
    ...["bitify", "comparators", ...(body.includes("Poseidon") ? ["poseidon"] : []), ...(body.includes("sqrt") ? ["pointbits"] : [])].map(
      (name) => `include "${name}.circom";`,
    ),
    templates,
    "template Main() {",
    ...body.split("\n").filter((line) => !line.trimEnd().endsWith(other)),
    "}",
    `component main ${signals ? `{public [${signals}]}` : ""} = Main();`,
  ].join("\n");
}
