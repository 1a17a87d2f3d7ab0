export {
  isIpAddress,
  isLocalOnly,
  isLoopback,
  offsetAddress,
  isInNetwork,
  isHostAddress,
  isPrivateAddress,
  isOnLink,
  parseCidr,
  parseIpv4,
  normalizeAddress,
} from './addresses.ts'
export {
  parseAppliance,
  stripStoragePrefix,
  type Appliance,
  type ApplianceDisk,
  type ImportMetadata,
} from './guest/appliance.ts'
export { parseAptUpdateLog } from './apt-log.ts'
export {
  backupLimit,
  backupsToPrune,
  localBackupTime,
  parseBackupName,
  parseRetentionRules,
  type BackupName,
  type RetentionRules,
  isUnfinishedBackup,
} from './backups.ts'
export { lacksKey, readBackupKey, shortFingerprint, unknownFingerprint } from './backup-key.ts'
export { backupJobSelection, guestsOfBackupJob, parseVmidList } from './backup-jobs.ts'
export { parseBackupLog, type BackupLog, type GuestBackupResult } from './backup-log.ts'
export { notInBackup } from './guest/not-in-backup.ts'
export { bootDevices, parseBootOrder, printBootOrder, systemDisk } from './guest/boot-order.ts'
export { type ChangelogExcerpt, changelogSince } from './changelog.ts'
export type { ConfigValues } from './guest/config.ts'
export { sortedNumberedKeys } from './guest/config.ts'
export { parseGuestConfigFile } from './guest/config-text.ts'
export {
  listPassthroughDevices,
  fullPciAddress,
  namesPciDevice,
  pciName,
  type PassthroughDevice,
  type MappingRow,
  type PciRow,
  type UsbRow,
} from './guest/devices.ts'
export { isDataDisk, isDiskKey, isHostPath, parseDisk, parseDisks, type Disk, type DiskRole } from './guest/disks.ts'
export { reachableAgentAddresses, staticIpv4Of, staticIpsOf } from './guest/guest-address.ts'
export { defaultAppUrl } from './guest/known-apps.ts'
export { guessWebPageFromNotes, normalizeWebPageUrl, findWebPageInNotes, setWebPageInNotes } from './guest/web-page.ts'
export { addressesInHostsFile, findHostsFileError, normalizeHostsFile } from './hosts-file.ts'
export {
  datacenterLinesOf,
  datacenterSettingsOf,
  otherDatacenterLines,
  withDatacenterSettings,
  type DatacenterSetting,
} from './datacenter-options.ts'
export { decodeBytes } from './decode-bytes.ts'
export { getOwnProperty } from './own-property.ts'
export { parseBootStatus, parseDiskLinks, parseMounts, type BootStatus, type Mount } from './node/disk-report.ts'
export {
  parseZfsScan,
  formerPathIn,
  hasLostZfsData,
  isForeignPoolError,
  isImportError,
  parseZfsVdevs,
  type ZfsMember,
  type ZfsScan,
  type ZfsVdev,
} from './node/zfs-status.ts'
export { diskMaySpinDown } from './node-disks.ts'
export type { BackupMarks } from './backup-marks.ts'
export {
  guestCreationTime,
  guestIdentitySettings,
  guestUid,
  isSameGuest,
  configuredGuestName,
} from './guest/identity.ts'
export {
  hasAddress,
  interfaceSettingKeys,
  isWireless,
  parsePortList,
  parseNodeInterface,
  parseNetworkDiff,
  dependentInterfaces,
  interfaceWithDependencies,
  type NodeInterface,
  type InterfaceChange,
} from './interfaces.ts'
export {
  aclByPath,
  inOneSpelling,
  maskedValue,
  isRawLxcKey,
  redactSetting,
  groupRawLxcSettings,
  withoutSecretSettings,
  parseAclRoles,
  settingsById,
  storableSettingsOf,
  type StoredSettings,
} from './stored-settings.ts'
export { compareKernels, findOldKernels, type KernelState } from './kernel.ts'
export { isNetworkKey, parseNetwork, parseNetworks, type GuestNetworkCard } from './guest/networks.ts'
export { isPveFalse, isPveTrue, parseProperty, printProperty, withOption, type PropertyString } from './property.ts'
export { isVersionAtLeast } from './releases.ts'
export type * from './replies.ts'
export { isSnapshotName, suggestSnapshotName } from './guest/snapshot-name.ts'
export { bytesToGib, parseSize, formatPveSize, formatDisplaySize, formatSpeed } from './size.ts'
export { bytesPerUnit, parseSizeInput, type SizeUnit } from './size-input.ts'
export { allowedContentOf } from './storage-content.ts'
export { isFileBasedStorage, isZfsStorage } from './storage-kinds.ts'
export { hasThinPoolFailed, usableCapacityOf, usableExt4Bytes, usageRatio, availableSpaceOf } from './storage-space.ts'
export { isValidUploadName, normalizeUploadName, type UploadContent } from './upload-name.ts'
export { isPublicKeyLine } from './public-key.ts'
export { parseUpid, printUpid, type Upid } from './upid.ts'
export { findBootDifference, findTemplateOf, type BootDifference } from './guest/boot-difference.ts'
export { baseTemplateVmid, isCloudInitVolume, ownerOfVolume, parseVolume, printVolume, type Volume } from './volume.ts'
export { decodeSshKeys } from './ssh-keys.ts'
export {
  isAgentEnabled,
  isSettingEnabled,
  isOffByDefault,
  configuredMemoryMib,
  parseAgent,
  parseCpuType,
  parseStartup,
  settingOrDefault,
  parseWithDefaultKey,
} from './guest/guest-settings.ts'
export { canRevert, checkGuestRevert, parseExcludedPaths, revertibleKeys, type RevertObstacle } from './revert.ts'
export { suggestCalendarEvent, suggestCron } from './schedule-spelling.ts'
export { toAscii } from './typed-text.ts'
export { installsAgentAtBoot } from './snippets.ts'
export { averageRrdPoints, rrdStepSec } from './rrd.ts'
export { isStartSetting } from './guest/start-settings.ts'
export { enrollsCertificates, enrollsCertificatesSince, lacksSecureBootCertificates } from './guest/secure-boot.ts'
export { canonicalNetwork, parseAddressRange, rangeContains } from './address-ranges.ts'
export { hasMaskedCloudInit, maskGuestSecrets, stringifyGuestSecrets } from './guest-secrets.ts'
export { maskPasswords } from './node/mask-passwords.ts'
export {
  fillRedacted,
  isRedacted,
  missingSecretsOf,
  redacted,
  settingNamesOf,
  withoutRedacted,
  type MissingSecret,
} from './node/redacted.ts'
export { parseNodeReport, reportOutput, type NodeReport } from './node/report.ts'
export {
  guestConfigPath,
  savedReplyKey,
  type LostDisks,
  type SavedGuest,
  type SavedSettings,
} from './node/saved-settings.ts'
export { isEmptyVmConfig } from './guest/empty-vm.ts'
export { parseCardAddresses, pciAddressInName } from './node/card-addresses.ts'
export { parsePermissionError } from './permission-error.ts'
export type * from './guest/attachment-reports.ts'
export type { GuestInspection } from './guest/inspection.ts'
export { parseNetworkReport, type NetworkReport, type NodeLink } from './node/links.ts'
export {
  guestVolumeIn,
  parseZfsDamage,
  parseZfsDatasets,
  parseZfsTable,
  zfsColumns,
  type ZfsDamage,
  type ZfsDataset,
  type ZfsSnapshot,
} from './node/zfs-datasets.ts'
export { utcOffsetSec } from './utc-offset.ts'
export { replaceUnprintable } from './printable.ts'
