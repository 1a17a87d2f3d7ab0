import { isVersionAtLeast } from '@steward/pve-format'

/** Whether a version is at least this release. An unknown version counts as new. */
const isFrom = (version: string | null, release: string): boolean =>
  version === null || isVersionAtLeast(version, release)

/** Whether storages accept disk images for import, as they do since PVE 8.4 (docs/dev/pve-behaviour.md §10.1). */
export const supportsImageImport = (version: string | null): boolean => isFrom(version, '8.4')
/** Whether storages accept appliances for import, which came before disk images. */
export const supportsOvaImport = (version: string | null): boolean => isFrom(version, '8.3')

/** Whether a TPM state may be a qcow2 file. Otherwise its guest does not support snapshots (qemu-server 9.0.26). */
export const supportsQcow2Tpm = (version: string | null): boolean => isFrom(version, '9.1')

/** Whether a container template may be uncompressed (pve-storage: src/PVE/Storage.pm, VZTMPL_EXT_RE_1). */
export const supportsUncompressedTemplates = (version: string | null): boolean => isFrom(version, '9.0')
