// A loader for webpack, which warns of each module that it does not find, even of an optional one. The module that it
// writes exports what the query names, or nothing if that is not installed. The finders of build.mjs use it.

/** @this {import("webpack").LoaderContext<object>} @param {string} source */
module.exports = async function (source) {
  // webpack also warns of the package web-worker. Our copy of ffjavascript for Node starts no threads, so it does without.
  if (!this.resourceQuery) return source.replace(/require\(.web-worker.\)/, "undefined");
  const name = this.resourceQuery.slice(1);
  const request = name === "ffjavascript" ? `!!./webpack-loader.cjs!${name}` : name;
  const resolve = this.getResolve({ dependencyType: "commonjs" });
  const found = await resolve(this.context, name).catch(() => false);
  return `module.exports = ${found ? `require(${JSON.stringify(request)})` : "undefined"};`;
};
