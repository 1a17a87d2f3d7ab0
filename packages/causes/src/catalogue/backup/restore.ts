import type { CauseDefinition } from '../../define-cause.ts'
import { freeStorageSpace, restoreBackup } from '../../repairs/index.ts'

/** Unpacking backups and templates. */
export const restore: readonly CauseDefinition[] = [
  {
    id: 'restore-over-other-guest',
    match: /backup belongs to another guest/,
    en: [
      'the backup belongs to another guest',
      'The backup’s uid differs from that of the guest that now has the VMID, so PVE has not replaced that guest.',
      'Restore the backup under a new VMID. If it really is the right one, remove the present guest afterwards.',
    ],
    zh: [
      '该备份属于另一台客户机',
      '备份的 uid 与当前使用此 VMID 的客户机不同，因此 PVE 没有替换该客户机。',
      '请将备份还原到新的 VMID。如果确认备份无误，之后再删除当前的客户机。',
    ],
    repairs: [restoreBackup],
    examples: [
      "unable to restore CT 210 - backup belongs to another guest: its uid 'hcjlm2d7br2mq7wry7fj' differs from uid 's53sgleevdkevfo4sd2m' of the existing CT 210 - use 'allow-identity-mismatch' to overwrite the CT anyway",
    ],
  },
  {
    id: 'restore-needs-privileges',
    match:
      /Cannot mknod: Operation not permitted|Cannot change ownership to uid|failed to create device node|failed to set ownership: Invalid argument/,
    blames: 'privileges',
    en: [
      'the archive needs a privileged container',
      'The archive has device files or owners that an unprivileged container cannot have.',
      'Restore it as privileged, or remove those files from the original and make a new backup. Root in a privileged container can take over the node, so only use one for an archive that you trust.',
    ],
    zh: [
      '该归档需要特权容器',
      '归档中含有非特权容器无法拥有的设备文件或所有者。',
      '请以特权容器还原，或从原容器中删除这些文件后重新备份。特权容器中的 root 可以控制节点，因此只应对可信的归档使用。',
    ],
    repairs: [restoreBackup],
    examples: [
      'tar: ./var/spool/postfix/dev/random: Cannot mknod: Operation not permitted',
      'tar: ./home/a: Cannot change ownership to uid 200000, gid 200000: Invalid argument',
      'failed to create device node',
      'error at entry "a": failed to set ownership: Invalid argument (os error 22)',
    ],
  },
  {
    id: 'archive-without-config',
    match: [
      /archive contains no configuration|does not look like a QemuServer vzdump/,
      /dos not lock like a QemuServer|archive contaio?ns no data/,
    ],
    rank: 'symptom',
    blames: 'backup',
    en: [
      'the archive has no guest configuration',
      'The file is a template or another archive, or an incomplete backup.',
      'Use another backup. To use a template, create a container from it.',
    ],
    zh: [
      '归档中没有客户机配置',
      '该文件是模板、其他归档，或不完整的备份。',
      '请使用其他备份。如需使用模板，请用其创建容器。',
    ],
    repairs: [restoreBackup],
    examples: [
      'unable to restore CT 210 - ERROR: archive contains no configuration file',
      "ERROR: file '/srv/a.tar' does not look like a QemuServer vzdump backup",
      "ERROR: file '/srv/a.tar' dos not lock like a QemuServer vzdump backup",
      'ERROR: archive contaions no data',
    ],
  },
  {
    id: 'archive-type-unsupported',
    match: /does not look like a template archive|unrecognized compression format|archive format not defined/,
    en: [
      'the file’s name is not that of a supported archive',
      'PVE reads the format from the extension.',
      'For a container, use a complete .tar, .tar.gz, .tar.xz or .tar.zst file; convert other formats first. Restore a .vma file as a VM.',
    ],
    zh: [
      '文件名不属于受支持的归档',
      'PVE 根据扩展名判断格式。',
      '容器请使用完整的 .tar、.tar.gz、.tar.xz 或 .tar.zst 文件，其他格式需先转换。.vma 文件请还原为虚拟机。',
    ],
    manual: 'request',
    examples: [
      'file does not look like a template archive: /srv/a.tar',
      'unrecognized compression format: .rar',
      'ERROR: archive format not defined',
    ],
  },
  {
    id: 'archive-name-unknown',
    match: /couldn't determine (?:archive info|format and compression)|cannot determine backup guest type/,
    en: [
      'the backup’s file name is not recognized',
      'PVE reads the kind of guest and the format from the name.',
      'Give the file its original name, which begins with vzdump-qemu or vzdump-lxc.',
    ],
    zh: [
      '无法识别备份的文件名',
      'PVE 依据文件名判断客户机类型和格式。',
      '请恢复文件的原名，即以 vzdump-qemu 或 vzdump-lxc 开头的名称。',
    ],
    manual: 'shell',
    examples: [
      "ERROR: couldn't determine archive info from '/a/web.zst'",
      "cannot determine backup guest type for backup archive 'nas:backup/a.tar'",
    ],
  },
  {
    id: 'restore-write-failed',
    match: /blk_pwrite/,
    rank: 'symptom',
    en: [
      'the target storage has refused the restored data',
      'A write to the new disk failed.',
      'Check the storage’s free space and its disks, or restore to another storage.',
    ],
    zh: ['目标存储拒绝写入还原的数据', '写入新磁盘失败。', '请检查存储的空闲空间及其磁盘，或还原到其他存储。'],
    repairs: [freeStorageSpace, restoreBackup],
    examples: ['vma: restore failed - blk_pwrite to  failed (-28)'],
  },
  {
    id: 'attributes-unsupported',
    match: /failed to (?:apply|read) (?:acls|extended attributes|xattrs).*Operation not supported/,
    en: [
      'the file system does not support the files’ ACLs or attributes',
      'The container has files with ACLs or extended attributes.',
      'Enable ACLs on the volume (acltype=posixacl on ZFS), or use another storage.',
    ],
    zh: [
      '文件系统不支持文件的 ACL 或属性',
      '容器中有带 ACL 或扩展属性的文件。',
      '请在卷上启用 ACL（ZFS 上为 acltype=posixacl），或使用其他存储。',
    ],
    manual: 'shell',
    examples: ['error at entry "a": failed to apply acls: EOPNOTSUPP: Operation not supported'],
  },
  {
    id: 'restore-kind-wrong',
    match: [/cannot restore non-(?:LXC|VM) guest/, /does not look like a qemu-server backup/],
    en: [
      'the backup is of the other kind of guest',
      'A VM’s backup cannot become a container, nor the reverse.',
      'Restore it as the kind that it was.',
    ],
    zh: ['该备份属于另一种客户机类型', '虚拟机的备份不能还原为容器，反之亦然。', '请按其原本的类型还原。'],
    manual: 'request',
    examples: [
      "cannot restore non-LXC guest of type 'qemu'",
      "backup does not look like a qemu-server backup (missing 'qemu-server.conf' file)",
    ],
  },
]
