export const attachmentTexts = {
  'attachment-pending': {
    impact: 'other',
    title: ['{{thing}} waits for a reboot', '{{thing}} 需要重启后生效'],
    detail: [
      'PVE has saved {{key}}, but could not apply it while the guest runs.',
      'PVE 已保存 {{key}}，但无法在客户机运行时应用。',
    ],
    remedy: [
      'Reboot it through PVE. A reboot from inside may not apply it.',
      '请通过 PVE 重启，从内部重启可能不会应用该设置。',
    ],
  },
  'share-offline': {
    impact: 'storage',
    title: ['the share of {{path}} is not available', '{{path}} 所在的共享不可用'],
    detail: ['{{node}} cannot reach or mount {{share}}.', '{{node}} 无法访问或挂载 {{share}}。'],
    remedy: [
      'Check that the NAS is on, and that it still lets the node in.',
      '请检查 NAS 是否已开机，以及是否仍允许节点访问。',
    ],
  },
  'share-silent': {
    impact: 'storage',
    title: ['{{path}} does not respond', '{{path}} 无响应'],
    detail: ['{{share}} is mounted, but does not answer.', '{{share}} 已挂载，但没有响应。'],
    remedy: [
      'Check its server, disk or process. If that is back, unmount it and mount it again.',
      '请检查其服务器、磁盘或进程。若已恢复，请卸载后重新挂载。',
    ],
  },
  'mount-stale': {
    impact: 'storage',
    title: ['the mount of {{path}} is broken', '{{path}} 的挂载已失效'],
    detail: [
      '{{share}} returns an error. Its directory was replaced on the server, or the process that serves it has ended.',
      '访问 {{share}} 时返回错误：其目录已在服务器上被替换，或提供它的进程已退出。',
    ],
    remedy: [
      'Unmount it and mount it again. If the node mounts it, then reboot the guest.',
      '请卸载后重新挂载。若由节点挂载，之后还需重启客户机。',
    ],
  },
  'source-not-mounted': {
    impact: 'storage',
    title: ['{{mount}} is not mounted on {{node}}', '{{node}} 上未挂载 {{mount}}'],
    detail: [
      'It is in the node’s /etc/fstab. Without it, {{path}} is a directory on another disk.',
      '它在节点的 /etc/fstab 中。未挂载时，{{path}} 只是另一块磁盘上的目录。',
    ],
    remedy: [
      'Run “mount {{mount}}” on the node, then reboot the guest. Files that it has written meanwhile stay hidden below the mount.',
      '请在节点上运行“mount {{mount}}”，然后重启客户机。期间写入的文件会被挂载遮住。',
    ],
  },
  'source-missing': {
    impact: 'storage',
    title: ['{{node}} has no {{source}}', '{{node}} 上没有 {{source}}'],
    detail: [
      'It was removed or renamed, or its disk is not mounted. The guest will not start without it.',
      '它已被删除或改名，或所在磁盘未挂载。缺少它时客户机无法启动。',
    ],
    remedy: ['Bring it back and reboot the guest, or choose its new place.', '请恢复后重启客户机，或选择其新位置。'],
  },
  'source-empty': {
    impact: 'other',
    title: ['{{path}} is empty, and lies on the node’s root disk', '{{path}} 为空，且位于节点的根磁盘上'],
    detail: [
      'Nothing is mounted at {{source}}. A mount that was made by hand ends with the node’s reboot.',
      '{{source}} 上没有任何挂载。手动进行的挂载会在节点重启后消失。',
    ],
    remedy: ['If a share belongs there, add it so that it lasts.', '若此处应有共享，请以持久的方式添加。'],
  },
  'nested-mount-hidden': {
    impact: 'other',
    title: ['{{inside}} looks empty', '{{inside}} 显示为空'],
    detail: [
      '{{mount}} is a file system of its own, and a bind mount does not include those.',
      '{{mount}} 是独立的文件系统，绑定挂载不包含这类子挂载。',
    ],
    remedy: ['Add it as a directory of its own.', '请将其作为单独的目录添加。'],
  },
  'mount-outdated': {
    impact: 'storage',
    title: ['{{path}} no longer shows {{source}}', '{{path}} 显示的已不是 {{source}}'],
    detail: [
      'The node has mounted or replaced it after the guest’s start. The guest still has what was there before.',
      '节点在客户机启动后才挂载或替换了它，客户机看到的仍是之前的内容。',
    ],
    remedy: ['A reboot gives it the present one.', '重启后即可使用当前的内容。'],
  },
  'not-mounted-inside': {
    impact: 'storage',
    title: ['{{thing}} is not mounted inside', '{{thing}} 未在内部挂载'],
    detail: ['The guest’s system has not mounted {{share}}.', '客户机的系统尚未挂载 {{share}}。'],
    remedy: [
      'Run “{{command}}” in the guest, which prints the reason if it fails. For a NAS that may be late, add x-systemd.automount in /etc/fstab.',
      '请在客户机中运行“{{command}}”，失败时会显示原因。若 NAS 可能较晚就绪，请在 /etc/fstab 中加入 x-systemd.automount。',
    ],
  },
  'share-needs-node': {
    impact: 'storage',
    title: ['it may not mount {{share}} itself', '它不能自行挂载 {{share}}'],
    detail: ['Linux lets no unprivileged container mount SMB or NFS.', 'Linux 不允许非特权容器挂载 SMB 或 NFS。'],
    remedy: [
      'Let the node mount the share for it, and remove the line from its /etc/fstab.',
      '请让节点代为挂载，并从其 /etc/fstab 中删除该行。',
    ],
  },
  'mount-needs-feature': {
    impact: 'storage',
    title: ['it may not mount {{share}}', '它无权挂载 {{share}}'],
    detail: ['The container lacks the feature {{feature}}.', '容器缺少 {{feature}} 功能。'],
    remedy: ['Enable the feature, which needs a reboot.', '请启用该功能，需要重启。'],
  },
  'mount-read-only': {
    impact: 'other',
    title: ['{{path}} is read-only', '{{path}} 为只读'],
    detail: ['It is mounted that way: {{setting}}', '其挂载方式如此：{{setting}}'],
    remedy: ['If the service must write there, mount it for writing.', '若服务需要写入，请改为可写挂载。'],
  },
  'source-read-only': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['{{share}} is read-only.', '{{share}} 为只读。'],
    remedy: [
      'Allow writing on the NAS, or in the node’s mount options. A disk also becomes read-only after errors.',
      '请在 NAS 上或节点的挂载选项中允许写入。磁盘出错后也会变为只读。',
    ],
  },
  'source-full': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['{{share}} is full, or its quota is used up.', '{{share}} 已满，或配额已用完。'],
    remedy: ['Free up space there.', '请在该处释放空间。'],
  },
  'parent-closed': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['A directory above it is closed to that user.', '该用户无权进入其上级目录。'],
    remedy: ['Mount it somewhere else, such as below /mnt.', '请挂载到其他位置，例如 /mnt 之下。'],
  },
  'smb-wrong-owner': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['{{share}} is mounted for another user.', '{{share}} 是为其他用户挂载的。'],
    remedy: [
      'Mount it with the options uid={{uid}},gid={{gid}}. chown does not help on SMB.',
      '请使用选项 uid={{uid}},gid={{gid}} 挂载。chown 对 SMB 无效。',
    ],
  },
  'smb-denied': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['The NAS refuses it.', 'NAS 拒绝了该操作。'],
    remedy: [
      'On the NAS, give the share’s account this access to {{share}}.',
      '请在 NAS 上为该共享的账户授予 {{share}} 的相应权限。',
    ],
  },
  'nfs-denied': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['The NAS sees this user as ID {{uid}}.', 'NAS 看到的该用户 ID 是 {{uid}}。'],
    remedy: [
      'On the NAS, give user ID {{uid}} access to {{share}}, or map all users to its owner.',
      '请在 NAS 上允许用户 ID {{uid}} 访问 {{share}}，或将所有用户映射为其所有者。',
    ],
  },
  'directory-wrong-owner': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: [
      'On the node this user has the ID {{uid}}, and {{source}} belongs to another user.',
      '该用户在节点上的 ID 是 {{uid}}，而 {{source}} 属于其他用户。',
    ],
    remedy: ['Give the user access. The files keep their owners.', '请授予该用户访问权限，文件的所有者保持不变。'],
  },
  'volume-wrong-owner': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['It belongs to {{owner}}.', '它属于 {{owner}}。'],
    remedy: [
      'If it is meant for that user, run “chown {{uid}} {{path}}” in the guest.',
      '若它供该用户使用，请在客户机中运行“chown {{uid}} {{path}}”。',
    ],
  },
  'entries-closed': {
    impact: 'other',
    title: ['{{user}} cannot read some of what is in {{path}}', '{{user}} 无法读取 {{path}} 中的部分内容'],
    detail: [
      'Their owner or mode keeps that user out. Entries affected: at least {{count}}.',
      '其所有者或权限不允许该用户读取，至少涉及 {{count}} 项。',
    ],
    remedy: ['Let ID {{uid}} read them, on the NAS or the node.', '请在 NAS 或节点上允许 ID {{uid}} 读取。'],
  },
  'subdirectories-unwritable': {
    impact: 'other',
    title: [
      '{{user}} can write to {{path}}, but not to all its subdirectories',
      '{{user}} 可以写入 {{path}}，但无法写入其部分子目录',
    ],
    detail: [
      'Their owner or mode only lets that user read. Subdirectories affected: at least {{count}}.',
      '其所有者或权限只允许该用户读取，至少涉及 {{count}} 个子目录。',
    ],
    remedy: [
      'If the service must write there, give ID {{uid}} that permission, on the NAS or the node.',
      '若服务需要写入，请在 NAS 或节点上为 ID {{uid}} 授予该权限。',
    ],
  },
  'sandbox-read-only': {
    impact: 'storage',
    title: ['{{path}} is read-only for the program {{program}}', '{{path}} 对程序 {{program}} 为只读'],
    detail: [
      'User {{user}} may write there, but this service runs in a sandbox, such as systemd’s ProtectSystem.',
      '用户 {{user}} 可以写入，但该服务运行在沙箱中，例如 systemd 的 ProtectSystem。',
    ],
    remedy: [
      'Add ReadWritePaths={{path}} to the service with “systemctl edit”, and restart it.',
      '请用“systemctl edit”为该服务添加 ReadWritePaths={{path}}，然后重启服务。',
    ],
  },
  'sandbox-hides': {
    impact: 'other',
    title: ['the program {{program}} does not see {{path}}', '程序 {{program}} 看不到 {{path}}'],
    detail: [
      'The guest has it, but the service runs in a sandbox, such as systemd’s PrivateDevices or ProtectHome.',
      '客户机中存在该路径，但服务运行在沙箱中，例如 systemd 的 PrivateDevices 或 ProtectHome。',
    ],
    remedy: [
      'Turn that setting of the service off with “systemctl edit”, and restart it.',
      '请用“systemctl edit”关闭该服务的这项设置，然后重启服务。',
    ],
  },
  'test-file-left': {
    impact: 'storage',
    title: ['{{user}} can write to {{path}}, but not delete', '{{user}} 可以写入 {{path}}，但无法删除'],
    detail: ['The empty file {{file}} is still there: {{error}}', '空文件 {{file}} 仍然存在：{{error}}'],
    remedy: ['Allow deleting on the NAS, and remove that file.', '请在 NAS 上允许删除，并移除该文件。'],
  },
  'access-failed': {
    impact: 'storage',
    title: ['{{denied}}', '{{denied}}'],
    detail: ['The system says: {{error}}', '系统提示：{{error}}'],
    remedy: ['Look for the reason in the log of the node and the guest.', '请在节点和客户机的日志中查找原因。'],
  },
  'device-missing': {
    impact: 'device',
    title: ['{{node}} has no {{source}}', '{{node}} 上没有 {{source}}'],
    detail: [
      'It is unplugged, has another name or port now, or has no driver.',
      '该设备已拔出、名称或端口已改变，或没有驱动。',
    ],
    remedy: [
      'If it is plugged in, choose it again. A USB device gets a new number each time.',
      '若设备已插入，请重新选择。USB 设备每次插入都会获得新的编号。',
    ],
  },
  'device-taken': {
    impact: 'device',
    title: ['{{other}} has {{source}}', '{{source}} 已被 {{other}} 占用'],
    detail: ['A device that is passed to a VM is gone for all others.', '直通给虚拟机的设备无法再供其他客户机使用。'],
    remedy: [
      'Remove it from one of the two. Only containers can share a device.',
      '请从其中一方移除。只有容器可以共用设备。',
    ],
  },
  'device-outdated': {
    impact: 'device',
    title: ['its {{path}} is not the node’s device', '其 {{path}} 不是节点上的设备'],
    detail: [
      'The device has appeared, or has got another number, after the guest’s start.',
      '该设备在客户机启动后才出现，或编号已改变。',
    ],
    remedy: ['A reboot gives it the present one.', '重启后即可使用当前的设备。'],
  },
  'render-device-missing': {
    impact: 'device',
    title: ['it lacks the GPU’s render device', '缺少 GPU 的渲染设备'],
    detail: [
      '{{path}} drives a screen. Transcoding needs a renderD device.',
      '{{path}} 用于显示输出，转码需要 renderD 设备。',
    ],
    remedy: ['Add the GPU.', '请添加 GPU。'],
  },
  'device-not-allowed': {
    impact: 'device',
    title: ['the container may not use {{path}}', '容器无权使用 {{path}}'],
    detail: [
      'No line lxc.cgroup2.devices.allow covers device {{number}}. Lines with lxc.cgroup have no effect since PVE 7.',
      '没有 lxc.cgroup2.devices.allow 行涵盖设备 {{number}}。自 PVE 7 起，lxc.cgroup 行不再生效。',
    ],
    remedy: ['Add it as a device, for which PVE sets the rule itself.', '请将其作为设备添加，PVE 会自行设置规则。'],
  },
  'device-wrong-owner': {
    impact: 'device',
    title: ['{{user}} may not open {{path}}', '{{user}} 无权打开 {{path}}'],
    detail: ['Inside, it has {{owner}}.', '它在内部的属性为：{{owner}}。'],
    remedy: ['Give the device to that user, which needs a reboot.', '请将设备交给该用户，需要重启。'],
  },
  'user-lacks-group': {
    impact: 'device',
    title: ['{{user}} may not open {{path}}', '{{user}} 无权打开 {{path}}'],
    detail: ['Its processes are not in the group {{group}}.', '其进程不在 {{group}} 组中。'],
    remedy: [
      'Run “usermod -aG {{group}} {{user}}” in the guest, and restart the service. In Docker, use group_add.',
      '请在客户机中运行“usermod -aG {{group}} {{user}}”并重启服务。在 Docker 中请使用 group_add。',
    ],
  },
  'usb-ambiguous': {
    impact: 'other',
    title: ['it may have the wrong USB device', '它可能使用了错误的 USB 设备'],
    detail: [
      'Several devices have the ID {{source}}, and QEMU takes the first.',
      '多个设备的 ID 都是 {{source}}，QEMU 会使用第一个。',
    ],
    remedy: ['Choose the device again, so that it goes by its port.', '请重新选择设备，改为按端口指定。'],
  },
  'device-not-inside': {
    impact: 'device',
    title: ['its system does not see {{source}}', '其系统看不到 {{source}}'],
    detail: ['The node has the device, but the VM does not list it.', '节点上有该设备，但虚拟机中没有列出。'],
    remedy: ['Reboot the VM through PVE, which attaches it again.', '请通过 PVE 重启虚拟机，以重新连接设备。'],
  },
  'device-without-driver': {
    impact: 'device',
    title: ['its system has no driver for {{source}}', '其系统没有 {{source}} 的驱动'],
    detail: [
      'Cloud images come with a kernel that lacks most drivers and firmware.',
      '云镜像自带的内核缺少大多数驱动和固件。',
    ],
    remedy: [
      'Install the full kernel or the vendor’s driver in the guest, and reboot it.',
      '请在客户机中安装完整内核或厂商驱动，然后重启。',
    ],
  },
} as const
