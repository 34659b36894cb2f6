//! Finds libzkp for the feature `local`.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    #[cfg(feature = "local")]
    if let Err(error) = pkg_config::probe_library("zkp") {
        panic!("libzkp is missing; docs/guides/library.md says how to install it.\n{error}");
    }
}
