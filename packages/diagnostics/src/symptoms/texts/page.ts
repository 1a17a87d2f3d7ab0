export const pageTexts = {
  'page-name-not-found': {
    impact: 'page',
    title: ['the name {{host}} is not found', '无法解析名称 {{host}}'],
    detail: ['Steward’s DNS server gives no address for it.', 'Steward 的 DNS 服务器未返回该名称的地址。'],
    remedy: ['Check the DNS server and its record for this name.', '请检查 DNS 服务器及该名称的记录。'],
  },
  'page-address-changed': {
    impact: 'page',
    title: ['{{address}} is not its address', '{{address}} 不是其地址'],
    detail: [
      'The link leads to {{address}}, and the guest has {{actual}}.',
      '链接指向 {{address}}，而客户机的地址是 {{actual}}。',
    ],
    remedy: [
      'Correct the link or its DNS record. If that address is a reverse proxy, check the proxy.',
      '请更正链接或其 DNS 记录。若该地址是反向代理，请检查代理。',
    ],
  },
  'page-proxy-down': {
    impact: 'page',
    title: ['its proxy, {{other}}, is down', '其代理 {{other}} 不可用'],
    detail: ['The link leads to {{address}}, the address of that guest.', '链接指向 {{address}}，即该客户机的地址。'],
    remedy: ['Bring the proxy back. This guest needs no change.', '请恢复代理，此客户机无需更改。'],
  },
  'page-no-route': {
    impact: 'page',
    title: ['Steward has no route to {{host}}', 'Steward 没有到 {{host}} 的路由'],
    detail: [
      'The network reports that this address cannot be reached. So does a firewall that rejects the port, such as firewalld inside the guest.',
      '网络报告该地址不可达。拒绝该端口的防火墙（如客户机内的 firewalld）也会如此报告。',
    ],
    remedy: [
      'Open the page from your own device. If it opens, check the route from Steward’s host.',
      '请在自己的设备上打开网页。若能打开，请检查 Steward 所在主机的路由。',
    ],
  },
  'page-firewall': {
    impact: 'page',
    title: ['the firewall blocks port {{port}}', '防火墙阻止了端口 {{port}}'],
    detail: [
      'PVE’s firewall keeps Steward from this port, and may block others too.',
      'PVE 防火墙阻止 Steward 访问该端口，也可能阻止其他访问者。',
    ],
    remedy: ['Allow the port in the guest’s firewall.', '请在客户机的防火墙中放行该端口。'],
  },
  'page-unanswered': {
    impact: 'page',
    title: ['port {{port}} is open, but does not answer', '端口 {{port}} 已打开，但无响应'],
    detail: [
      'The service hangs, or a firewall inside the guest or on the way blocks it.',
      '服务已挂起，或客户机内部或途中的防火墙阻止了连接。',
    ],
    remedy: [
      'Check the guest’s own firewall and the service in the console.',
      '请在控制台检查客户机自身的防火墙和服务。',
    ],
  },
  'page-loopback-only': {
    impact: 'page',
    title: ['the service is bound to {{address}} only', '服务仅绑定到 {{address}}'],
    detail: ['Port {{port}} accepts no connections from the network.', '端口 {{port}} 不接受来自网络的连接。'],
    remedy: [
      'In the service’s settings, bind it to 0.0.0.0 or ::, then restart it.',
      '请在服务的设置中改为绑定 0.0.0.0 或 ::，然后重启服务。',
    ],
  },
  'page-port-closed': {
    impact: 'page',
    title: ['no service on port {{port}}', '端口 {{port}} 上没有服务'],
    detail: ['Open ports in the guest: {{ports}}.', '客户机中打开的端口：{{ports}}。'],
    remedy: [
      'Start the service, or correct the link. A reboot helps if the service starts at boot.',
      '请启动服务或更正链接。若服务开机自启，重启可以解决。',
    ],
  },
  'page-refused': {
    impact: 'page',
    title: ['port {{port}} refuses connections', '端口 {{port}} 拒绝连接'],
    detail: [
      'The address answers. The service has stopped, uses another port, or is bound to loopback only.',
      '该地址有响应。服务已停止、使用了其他端口，或仅绑定到回环地址。',
    ],
    remedy: ['Check the service in the console.', '请在控制台检查服务。'],
  },
  'page-tls': {
    impact: 'page',
    title: ['the TLS handshake fails', 'TLS 握手失败'],
    detail: [
      'Port {{port}} answers, but not with a usable certificate or protocol.',
      '端口 {{port}} 有响应，但证书或协议不可用。',
    ],
    remedy: [
      'Check the certificate, and whether the link should begin with http://.',
      '请检查证书，以及链接是否应以 http:// 开头。',
    ],
  },
  'page-http-error': {
    impact: 'page',
    title: ['the web server answers {{status}}', 'Web 服务器返回 {{status}}'],
    detail: [
      'The network and the web server work. The application behind it fails, or the page has moved.',
      '网络和 Web 服务器正常。其后的应用出错，或网页已移动。',
    ],
    remedy: ['Read the application’s log in the console, and check the link.', '请在控制台查看应用日志，并检查链接。'],
  },
  'file-system-full': {
    impact: 'page',
    title: ['{{mount}} is full', '{{mount}} 已满'],
    detail: ['Services cannot write to it.', '服务无法写入。'],
    remedy: ['Enlarge the disk, or delete files in the guest.', '请扩容磁盘，或删除客户机中的文件。'],
  },
  'inodes-exhausted': {
    impact: 'page',
    title: ['{{mount}} has no free inodes', '{{mount}} 的 inode 已用尽'],
    detail: ['No new file can be created, although space is free.', '虽有剩余空间，但无法创建新文件。'],
    remedy: ['Enlarge the disk, or delete small files in the guest.', '请扩容磁盘，或删除客户机中的小文件。'],
  },
  'service-failed': {
    impact: 'page',
    title: ['{{service}} has failed', '{{service}} 已失败'],
    detail: ['Last message: {{message}}', '最后的消息：{{message}}'],
    remedy: ['Fix the error in the console, then start the service.', '请在控制台修复该错误，然后启动服务。'],
  },
  'compose-service-exited': {
    impact: 'page',
    title: ['{{service}} has exited', '{{service}} 已退出'],
    detail: ['Last message: {{message}}', '最后的消息：{{message}}'],
    remedy: [
      'Restart it. If it exits again, fix the error in the console.',
      '请重启该服务。若再次退出，请在控制台修复该错误。',
    ],
  },
  'compose-service-restarting': {
    impact: 'page',
    title: ['{{service}} keeps restarting', '{{service}} 反复重启'],
    detail: ['Last message: {{message}}', '最后的消息：{{message}}'],
    remedy: ['Fix the error in the console, then restart the service.', '请在控制台修复该错误，然后重启服务。'],
  },
  'compose-service-unhealthy': {
    impact: 'page',
    title: ['{{service}} is unhealthy', '{{service}} 不健康'],
    detail: ['Its health check fails. Last message: {{message}}', '其健康检查失败。最后的消息：{{message}}'],
    remedy: [
      'Restart it. If it stays unhealthy, fix the error in the console.',
      '请重启该服务。若仍不健康，请在控制台修复该错误。',
    ],
  },
  'service-denied-with-idmap': {
    impact: 'page',
    title: ['{{service}} has failed on a file’s permissions', '{{service}} 因文件权限而失败'],
    detail: [
      'The container has its own lxc.idmap, and files from before that map keep their old IDs. Last message: {{message}}',
      '容器使用自定义的 lxc.idmap，而此前创建的文件仍保留旧的 ID。最后的消息：{{message}}',
    ],
    remedy: [
      'If “ls -n” shows the owner 65534, only the node can correct it: stop the container, run “pct mount {{vmid}}”, give the files the user’s new ID, and run “pct unmount {{vmid}}”.',
      '若“ls -n”显示所有者为 65534，则只能在节点上更正：停止容器，运行“pct mount {{vmid}}”，把文件改为该用户的新 ID，再运行“pct unmount {{vmid}}”。',
    ],
  },
  'service-needs-nesting': {
    impact: 'page',
    title: ['{{service}} needs nesting', '{{service}} 已失败，且需要 nesting'],
    detail: [
      'The service creates namespaces, which a container may only do with nesting.',
      '该服务需要创建命名空间，而容器只有启用 nesting 才能这样做。',
    ],
    remedy: ['Enable nesting, then reboot the container.', '请启用 nesting，然后重启容器。'],
  },
  'service-needs-feature': {
    impact: 'page',
    title: ['{{service}} needs {{feature}}', '{{service}} 需要 {{feature}}'],
    detail: ['Its log asks for it, and the container does not have it.', '其日志表明需要此项，而容器没有。'],
    remedy: ['Give it to the container, which needs a reboot.', '请为容器启用，需要重启。'],
  },
  'service-out-of-memory': {
    impact: 'page',
    title: ['{{service}} ran out of memory', '{{service}} 内存不足'],
    detail: ['The kernel has ended the service to free memory.', '内核为释放内存终止了该服务。'],
    remedy: [
      'Gives the guest more memory, and reboots it to start the service.',
      '增加客户机的内存，并重启以启动服务。',
    ],
  },
  'service-needs-cpu-feature': {
    impact: 'page',
    title: ['{{service}} needs a newer CPU type', '{{service}} 需要更新的 CPU 类型'],
    detail: [
      'The service uses an instruction, such as AVX, that the type {{type}} lacks.',
      '该服务使用了 {{type}} 类型缺少的指令，例如 AVX。',
    ],
    remedy: [
      'Use a newer CPU type if the node supports one, or else an older version of the service.',
      '若节点支持，请改用更新的 CPU 类型，否则请使用该服务的旧版本。',
    ],
  },
  'nas-guest-down': {
    impact: 'storage',
    title: ['its NAS, {{other}}, is down', '其 NAS {{other}} 不可用'],
    detail: ['{{key}} is on a share of that guest.', '{{key}} 位于该客户机的共享上。'],
    remedy: ['Bring the NAS back. This guest needs no change.', '请恢复 NAS，此客户机无需更改。'],
  },
  'storage-unavailable': {
    impact: 'storage',
    title: ['{{storage}} is unavailable', '{{storage}} 不可用'],
    detail: ['{{key}} is on it.', '{{key}} 位于其上。'],
    remedy: ['Repair the storage. A reboot of the guest does not help.', '请修复存储，重启客户机无济于事。'],
  },
} as const
