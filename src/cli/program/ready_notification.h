#pragma once

#include "base/os/descriptor.h"

namespace zkp::apps {

// Tells systemd that this service is ready (Type=notify), so that `systemctl start` returns.
// Does nothing if NOTIFY_SOCKET is not set. See sd_notify(3).
class ReadyNotification {
 public:
  // Opens the socket. A process in a sandbox can no longer do that.
  ReadyNotification();
  // Sends the notification and closes the socket. At most once.
  void send();

 private:
  base::Descriptor socket_;
};

}  // namespace zkp::apps
