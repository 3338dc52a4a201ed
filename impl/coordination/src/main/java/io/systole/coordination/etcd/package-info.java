/** etcd's v3 interface: gRPC and the JSON gateway, on one port. */
@NullMarked
package io.systole.coordination.etcd;

import org.jspecify.annotations.NullMarked;
