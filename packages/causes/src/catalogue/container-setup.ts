import type { CauseDefinition } from '../define-cause.ts'
import { restoreBackup, startWith, updateNodes } from '../repairs/index.ts'

/** PVE's set-up of the system inside a container. */
export const containerSetup: readonly CauseDefinition[] = [
  {
    id: 'container-os-unsupported',
    match: [
      /unsupported (?:[a-z]+ ){0,2}(?:debian|ubuntu|devuan|fedora|centos|redhat|suse|tumbleweed|alpine|openEuler) (?:version|release) '(?<version>[^']+)'/i,
      /Container Debian version '(?<version>[^']+)' is too old/,
    ],
    en: [
      'PVE does not know this release of the container’s system',
      'The installed pve-container does not support version {{version}}.',
      'Update the node. If the release is newer than your PVE supports, upgrade PVE or use another template.',
    ],
    zh: [
      'PVE 不支持容器系统的此版本',
      '已安装的 pve-container 不支持版本 {{version}}。',
      '请更新节点。如果该版本超出当前 PVE 的支持范围，请升级 PVE 或使用其他模板。',
    ],
    repairs: [updateNodes],
    examples: ["unable to create CT 210 - unsupported debian version '13.1'"],
  },
  {
    id: 'container-os-unknown',
    match: /unable to detect OS distribution|no such OS type '|unable to read version info/,
    blames: 'backup',
    en: [
      'PVE finds no known system in the container',
      'The root disk is empty or not mounted, or holds another system than configured.',
      'Check the disk or the template. For an unusual system, set the OS type to “unmanaged”.',
    ],
    zh: [
      'PVE 在容器中找不到已知的系统',
      '根磁盘为空、未挂载，或其中的系统与配置不符。',
      '请检查磁盘或模板。对于特殊系统，请将操作系统类型设为“unmanaged”。',
    ],
    repairs: [startWith(['Start as unmanaged', '以 unmanaged 类型启动'], { ostype: 'unmanaged' }), restoreBackup],
    examples: ['unable to create CT 210 - unable to detect OS distribution'],
  },
  {
    id: 'container-file-immutable',
    match: /atomic file '(?<path>\/etc\/(?!pve)[^']+)' failed: Operation not permitted/,
    en: [
      'a file in the container is write-protected',
      'PVE cannot replace {{path}}, which is marked as immutable.',
      'Mount the disk and remove the mark with chattr -i. A file .pve-ignore.NAME beside it keeps PVE from changing it.',
    ],
    zh: [
      '容器中的文件被写保护',
      '{{path}} 被标记为不可变，PVE 无法替换。',
      '请挂载磁盘并用 chattr -i 去除标记。在其旁边创建 .pve-ignore.NAME 文件可阻止 PVE 修改。',
    ],
    commands: ['pct mount {{vmid}}'],
    manual: 'shell',
    examples: ["close (rename) atomic file '/etc/resolv.conf' failed: Operation not permitted"],
  },
  {
    id: 'container-template-unsuitable',
    match:
      /does not look like a template archive|no 'sbin' directory|less than 10 members in archive|unable to open file '\/etc\/(?:network|systemd|sysconfig)\/[^']+' - No such file/,
    blames: 'backup',
    en: [
      'the template is not made for PVE',
      'The archive lacks directories that PVE expects in a container’s system.',
      'Use one of PVE’s templates, or create the container with the OS type “unmanaged”.',
    ],
    zh: [
      '该模板不适用于 PVE',
      '归档中缺少 PVE 要求容器系统具备的目录。',
      '请使用 PVE 提供的模板，或以“unmanaged”操作系统类型创建容器。',
    ],
    manual: 'request',
    examples: ["unable to open file '/etc/network/interfaces.tmp.7' - No such file or directory"],
  },
  {
    id: 'archive-missing',
    match: [
      /volume '(?<file>[^':]+:(?:vztmpl|backup|import)\/[^']+)' does not exist/,
      /can't find (?:archive )?file '(?<file>[^']+)'/,
      /file '(?<file>[^']+\.(?:tar|vma)[^']*)' does not exist/,
    ],
    en: [
      'the template or archive is missing',
      'The node has no {{file}}.',
      'Check the name and the storage, or download the file to this node.',
    ],
    zh: ['模板或归档不存在', '节点上没有 {{file}}。', '请检查名称和存储，或将文件下载到此节点。'],
    manual: 'request',
    examples: ["unable to create CT 210 - volume 'local:vztmpl/a.tar.zst' does not exist"],
  },
]
