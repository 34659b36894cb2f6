#pragma once

#include <string>

#include "base/result.h"
#include "cli/output/progress_line.h"
#include "cli/output/report.h"
#include "cli/output_files/output_files.h"
#include "files/about_file.h"
#include "files/user_file.h"

// What every command that works with files includes.
namespace zkp::apps {

using files::about_file;
using files::Kind;
using files::UserFile;

}  // namespace zkp::apps
