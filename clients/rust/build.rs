//! Finds libzkp for the feature `local`.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-env-changed=DOCS_RS");
    // The site for documentation has no libzkp, and links nothing.
    #[cfg(feature = "local")]
    if std::env::var_os("DOCS_RS").is_none() {
        match pkg_config::probe_library("zkp") {
            Ok(_) => {}
            Err(error @ pkg_config::Error::CrossCompilation) => {
                panic!("the feature `local` needs a libzkp that is built for the target.\n{error}")
            }
            Err(error) => {
                panic!("libzkp is missing; docs/guides/library.md says how to install it.\n{error}")
            }
        }
    }
}
