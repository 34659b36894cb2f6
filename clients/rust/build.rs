//! Links libzkp for the feature `local`. In a registry, the crate depends on one that has the library for the target.
//! From a git URL, on other targets, and on request, pkg-config finds a library that is installed.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-env-changed=DOCS_RS");
    // The site for documentation links nothing.
    #[cfg(feature = "local")]
    if std::env::var_os("DOCS_RS").is_none() {
        library::link();
    }
}

#[cfg(feature = "local")]
mod library {
    use std::path::{Path, PathBuf};
    use std::{env, fs};

    pub fn link() {
        println!("cargo::rerun-if-env-changed=ZKP_SYSTEM_LIBZKP");
        let wants_installed =
            cfg!(feature = "system-libzkp") || variable("ZKP_SYSTEM_LIBZKP") == "1";
        match included_folder() {
            Some(folder) if !wants_installed && variable("CARGO_CFG_TARGET_ENV") == "msvc" => {
                link_dll(&folder)
            }
            Some(folder) if !wants_installed => link_static(&folder),
            _ => link_installed(),
        }
    }

    fn variable(name: &str) -> String {
        env::var(name).unwrap_or_default()
    }

    /// The build script of the crate for the target names its folder.
    fn included_folder() -> Option<PathBuf> {
        let is_ours = |name: &str| name.starts_with("DEP_ZKP_FOR_") && name.ends_with("_FOLDER");
        env::vars_os()
            .find(|(name, _)| name.to_str().is_some_and(is_ours))
            .map(|(_, folder)| folder.into())
    }

    fn link_static(folder: &Path) {
        println!("cargo::rustc-link-search=native={}", folder.display());
        println!("cargo::rustc-link-lib=static=zkp");
        if variable("CARGO_CFG_TARGET_OS") == "windows" {
            println!("cargo::rustc-link-lib=advapi32");
        }
    }

    /// Microsoft's linker cannot use the static library, which is made for MinGW.
    fn link_dll(folder: &Path) {
        let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets OUT_DIR"));
        for name in ["zkp.dll", "zkp.lib"] {
            fs::copy(folder.join(name), out.join(name)).expect("cannot copy libzkp");
        }
        // `cargo run` and `cargo test` find the DLL in this folder.
        println!("cargo::rustc-link-search=native={}", out.display());
        println!("cargo::rustc-link-lib=dylib=zkp");
        // A program that is started directly needs it beside itself. OUT_DIR is PROFILE/build/CRATE/out.
        let build = out.ancestors().find(|above| above.ends_with("build"));
        if let Some(Err(error)) =
            build.map(|build| fs::copy(folder.join("zkp.dll"), build.with_file_name("zkp.dll")))
        {
            println!("cargo::warning=cannot copy zkp.dll beside the programs: {error}");
        }
    }

    fn link_installed() {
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
