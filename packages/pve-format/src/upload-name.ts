/** The content types that can be uploaded to a storage. */
export type UploadContent = 'iso' | 'vztmpl' | 'import'

/** pve-storage: src/PVE/Storage.pm, ISO_EXT_RE_0, VZTMPL_EXT_RE_1, UPLOAD_IMPORT_EXT_RE_1 */
const endings: Readonly<Record<UploadContent, RegExp>> = {
  iso: /.\.(iso|img)$/i,
  vztmpl: /.\.tar(\.(gz|xz|zst|bz2))?$/i,
  import: /.\.(ova|qcow2|raw|vmdk)$/,
}

/** The name under which PVE stores an uploaded file (pve-storage: src/PVE/Storage.pm, normalize_content_filename). */
export const normalizeUploadName = (name: string): string =>
  name.replace(/^.*[/\\]/s, '').replaceAll(/[^A-Za-z0-9_.-]/g, '_')

/** Whether PVE accepts a file with this name. */
export const isValidUploadName = (content: UploadContent, name: string): boolean =>
  name.length <= 255 && endings[content].test(name)
