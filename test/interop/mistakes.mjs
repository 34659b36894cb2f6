// Mistakes that users make in the inputs of circomlib's circuits, and where each must be found.
import { inputsOf } from "./circuits.mjs";

const withItem = (list, index, value) => Object.assign([...list], { [index]: value });

// Each mistake has the change of the inputs, the failing instance and its callers with the text of their lines, and the
// inputs that the failure depends on. `complete` gets all signals of a calculation without checks, and returns inputs.
export const mistakes = {
  membership: {
    inputs: () => ({ root: 0, scope: 5, nullifier: 0, secret: 987654321, siblings: [11, 12, 13, 14], path: [0, 1, 1, 0] }),
    complete: (values) => ({ root: values.get("main.step[3].parent"), nullifier: values.get("main.tag.out") }),
    cases: {
      "a wrong sibling": {
        change: ({ siblings }) => ({ siblings: withItem(siblings, 2, 99) }),
        stack: { main: "root === step[depth - 1].parent;" },
        inputs: "root secret siblings[0..3] path[0..3]",
      },
      "a bit that is 2": {
        change: ({ path }) => ({ path: withItem(path, 2, 2) }),
        stack: { "main.step[2]": "isRight * (1 - isRight) === 0;", main: "step[i].isRight <== path[i];" },
        inputs: "path[2]",
      },
      "the nullifier of another scope": {
        change: () => ({ scope: 6 }),
        stack: { main: "tag.out === nullifier;" },
        inputs: "scope nullifier secret",
      },
    },
  },
  payment: {
    inputs: () => ({ amount: 700, account: 2, balances: [1, 20, 3000, 400], payee: [0, 1], fee: 7, checksFee: 1 }),
    cases: {
      "a value out of range": {
        change: () => ({ amount: 70000 }),
        stack: { "main.range": "lc1 === in;", main: "range.in <== amount;" },
        inputs: "amount",
      },
      "an index beyond an array": {
        change: () => ({ account: 4 }),
        stack: { "main.chosen": "dec.success === 1;", main: "chosen.sel <== account;" },
        inputs: "account",
      },
      "more than the balance": {
        change: () => ({ account: 3 }),
        stack: { main: "isCovered.out === 1;" },
        inputs: "amount account balances[0..3]",
      },
      "a negative balance": {
        change: ({ balances }) => ({ balances: withItem(balances, 2, -70000) }),
        stack: {
          "main.isCovered.lt.n2b": "lc1 === in;",
          "main.isCovered.lt": "n2b.in <== in[0]+ (1<<n) - in[1];",
          "main.isCovered": "lt.in[1] <== in[1]+1;",
          main: "isCovered.in <== [amount, chosen.out[0]];",
        },
        inputs: "amount account balances[0..3]",
      },
      "a point that is not on the curve": {
        change: () => ({ payee: [3, 4] }),
        stack: { "main.key": "a*x2 + y2 === 1 + d*x2*y2;", main: "key.y <== payee[1];" },
        inputs: "payee[0..1]",
      },
      "a wrong fee": {
        change: () => ({ fee: 8 }),
        stack: { "main.feeCheck": "(1 - isz.out)*enabled === 0;", main: "feeCheck.enabled <== checksFee;" },
        inputs: "amount fee checksFee",
      },
    },
  },
  eddsa: {
    isLarge: true,
    inputs: () => inputsOf("eddsa"),
    cases: {
      "the signature of another message": {
        change: () => ({ M: 1 }),
        stack: { "main.eqCheckX": "(1 - isz.out)*enabled === 0;", main: "eqCheckX.in[1] <== addRight.xout;" },
        inputs: "enabled Ax Ay S R8x R8y M",
      },
      "an S that is not reduced": {
        change: ({ S }) => ({ S: BigInt(S) + 2736030358979909402780800718157159386076813972158567259200215660948447373041n }),
        stack: { main: "compConstant.out*enabled === 0;" },
        inputs: "enabled S",
      },
    },
  },
  smt: {
    isLarge: true,
    inputs: () => inputsOf("smt"),
    cases: {
      "a wrong sibling in a sparse tree": {
        change: ({ siblings }) => ({ siblings: withItem(siblings, 0, 99) }),
        stack: { "main.checkRoot": "(1 - isz.out)*enabled === 0;", main: "checkRoot.in[1] <== root;" },
        inputs: "enabled root siblings[0..9] oldKey oldValue isOld0 key value fnc",
      },
    },
  },
};
