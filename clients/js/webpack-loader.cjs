// A loader for webpack, which warns of each package that it does not find, even of an optional one. The module that it
// writes exports the package that the query names, or nothing if that is not installed. dist/snarkjs.cjs uses it.

/** @this {import("webpack").LoaderContext<object>} */
module.exports = async function () {
  const name = this.resourceQuery.slice(1);
  const resolve = this.getResolve({ dependencyType: "commonjs" });
  const found = await resolve(this.context, name).catch(() => false);
  return `module.exports = ${found ? `require(${JSON.stringify(name)})` : "undefined"};`;
};
