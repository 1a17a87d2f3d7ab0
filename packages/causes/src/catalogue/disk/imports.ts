import type { CauseDefinition } from '../../define-cause.ts'

/** Importing disks, appliances and VMs of other hypervisors. */
export const imports: readonly CauseDefinition[] = [
  {
    id: 'volume-content-wrong',
    match:
      /has wrong type '\w+' - needs to be|content type needs to be '|only files with content type 'import'|is not in the snippets directory/,
    en: [
      'the file is stored as the wrong content type',
      'The type follows from the file’s directory on the storage.',
      'Store the file as the type that the line asks for. A disk image to import belongs under “import”, as .qcow2, .raw or .vmdk.',
    ],
    zh: [
      '文件的内容类型不对',
      '类型取决于文件在存储上的目录。',
      '请按该行要求的类型存放文件。待导入的磁盘镜像应以 .qcow2、.raw 或 .vmdk 存放在“import”下。',
    ],
    manual: 'request',
    examples: [
      "local:iso/a.img has wrong type 'iso' - needs to be 'images' or 'import'",
      "content type needs to be 'images' or 'iso'",
      "only files with content type 'import' can be extracted",
      "'nas:210/vm-210-disk-0.raw' is not in the snippets directory",
    ],
  },
  {
    id: 'ovf-disk-skipped',
    match: /invalid host ress?ource/,
    en: [
      'PVE does not understand a disk reference in the OVF',
      'The VM is imported without that disk.',
      'Import the disk with qm disk import, and attach it.',
    ],
    zh: ['PVE 无法识别 OVF 中的磁盘引用', '导入的虚拟机缺少该磁盘。', '请用 qm disk import 导入并连接该磁盘。'],
    manual: 'shell',
    examples: ['invalid host resource /disk/vmdisk2, skipping'],
  },
  {
    id: 'ovf-unusable',
    match:
      /ova archive has no \.ovf|file seems not to exist at|referenced path '.*' is invalid|are you using a symlink|\.ovf:\d+: parser error|\.ova:\d+: parser error/,
    en: [
      'the appliance’s manifest or one of its files cannot be read',
      'The OVF must name ordinary files beside it.',
      'Unpack the appliance and check the names in the OVF, or import its disks with qm disk import.',
    ],
    zh: [
      '无法读取 OVF 清单或其文件',
      'OVF 必须引用同目录下的普通文件。',
      '请解包并核对 OVF 中的文件名，或用 qm disk import 导入磁盘。',
    ],
    manual: 'shell',
    examples: [
      'ova archive has no .ovf file inside',
      'error parsing a.vmdk, file seems not to exist at /srv/a.img',
      "referenced path 'a.vmdk' is invalid",
      'error parsing a.vmdk, are you using a symlink ?',
      'a.ovf:1: parser error : Document is empty',
      "a.ova:1: parser error : Start tag expected, '<' not found",
    ],
  },
  {
    id: 'import-syntax-wrong',
    match: /'import-from' requires special syntax|when using 'import-from'/,
    en: [
      'the disk’s import options are not valid',
      'The size must be 0.',
      'Write STORAGE:0,import-from=SOURCE. Add efitype for an EFI disk, and version for a TPM.',
    ],
    zh: [
      '磁盘的导入选项无效',
      '大小必须为 0。',
      '请写成 STORAGE:0,import-from=SOURCE。EFI 磁盘需加 efitype，TPM 需加 version。',
    ],
    manual: 'request',
    examples: [
      "'import-from' requires special syntax - use <storage ID>:0,import-from=<source>",
      "need to specify 'version' when using 'import-from'",
    ],
  },
  {
    id: 'esxi-unreadable',
    match: /failed to spawn fuse mount|\/run\/pve\/import\/esxi\/.*(?:failed|error)|vim\.fault\./,
    rank: 'inconclusive',
    en: [
      'the import from ESXi has failed',
      'The host refuses the login, limits requests, or locks the disk.',
      'Shut the source VM down, check the credentials, and import one VM at a time. vSAN disks must be moved first.',
    ],
    zh: [
      '从 ESXi 导入失败',
      '主机拒绝登录、限制请求或锁定了磁盘。',
      '请关闭源虚拟机、检查凭据并逐个导入。vSAN 磁盘需先移走。',
    ],
    manual: 'remote',
    examples: [
      'failed to spawn fuse mount, process exited with status 256',
      "command 'qemu-img convert /run/pve/import/esxi/old/mnt/a.vmdk /a.raw' failed: exit code 1",
      '(vim.fault.HostConnectFault) {',
    ],
  },
]
