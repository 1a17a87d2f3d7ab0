import type { CauseDefinition } from '../define-cause.ts'

/** Downloads and uploads of images. */
export const downloads: readonly CauseDefinition[] = [
  {
    id: 'download-checksum-wrong',
    match: /checksum mismatch|Hash Sum mismatch|wrong checksum: /,
    unless: /unable to restore|restore failed/,
    en: [
      'the file does not have the expected checksum',
      'The file was replaced by a newer one or damaged on the way, or the checksum is for another file.',
      'Get the current checksum or refresh the index, and download again.',
    ],
    zh: [
      '文件的校验和与预期不符',
      '文件已被新版本替换、在传输中损坏，或校验和属于其他文件。',
      '请获取最新的校验和或刷新索引，然后重新下载。',
    ],
    manual: 'request',
    examples: ["checksum mismatch: got 'ab' != expect 'cd'"],
  },
  {
    id: 'download-file-exists',
    match: /refusing to override existing file/,
    en: [
      'a file with this name exists',
      'PVE does not overwrite it.',
      'Use the existing file, remove it, or choose another name.',
    ],
    zh: ['已存在同名文件', 'PVE 不会覆盖该文件。', '请使用现有文件、将其删除，或选择其他名称。'],
    manual: 'request',
    examples: ["refusing to override existing file '/a/b.iso'"],
  },
  {
    id: 'download-refused',
    match: /ERROR [45]\d\d: |download failed: .*exit code 8|no such template/,
    en: [
      'the server does not deliver the file',
      'The address is wrong or outdated, or access is denied.',
      'Check the address. For a container template, refresh the list of templates first.',
    ],
    zh: ['服务器未提供该文件', '地址有误或已过时，或访问被拒绝。', '请检查地址。对于容器模板，请先刷新模板列表。'],
    manual: 'request',
    examples: ['TASK ERROR: download failed: exit code 8'],
  },
  {
    id: 'file-type-wrong',
    match:
      /failed to verify file|wrong file extension|invalid filename or wrong extension|not allowed for untrusted image/,
    en: [
      'the file is not of an accepted type',
      'The extension or the content does not fit the content type.',
      'Use a direct link to the image, unpack it if needed, and give it the extension of its format.',
    ],
    zh: [
      '文件类型不被接受',
      '扩展名或内容与内容类型不符。',
      '请使用镜像的直接链接，必要时先解压，并使用与其格式相符的扩展名。',
    ],
    manual: 'request',
    examples: ['filename: wrong file extension'],
  },
]
