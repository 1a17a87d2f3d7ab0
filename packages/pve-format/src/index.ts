export { addressAfter, isInNetwork, isHostAddress, isNear, parseCidr, parseIpv4, plainAddress } from './addresses.ts'
export {
  readAppliance,
  withoutStorage,
  type Appliance,
  type ApplianceDisk,
  type ImportMetadata,
} from './guest/appliance.ts'
export { readFetches } from './apt-log.ts'
export { backupLimit, backupsDeletedBy, readBackupName, readKeep, type BackupName, type Keep } from './backups.ts'
export { bootDevices, parseBootOrder, printBootOrder, systemDisk } from './guest/boot-order.ts'
export { type News, newsIn } from './changelog.ts'
export type { ConfigValues } from './guest/config.ts'
export { numbered } from './guest/config.ts'
export { readConfigText } from './guest/config-text.ts'
export { devicesIn, type Device, type MappingRow, type PciRow, type UsbRow } from './guest/devices.ts'
export { isDataDisk, isDiskKey, isHostPath, parseDisk, parseDisks, type Disk, type DiskRole } from './guest/disks.ts'
export { agentAddresses, fixedAddress, fixedAddresses } from './guest/guest-address.ts'
export { usualWebPage } from './guest/known-apps.ts'
export { likelyWebPage, toWebPage, webPageIn, withWebPage } from './guest/web-page.ts'
export { ownValue } from './own-value.ts'
export { maySleep } from './node-disks.ts'
export { identityIn, isSameGuest, nameIn } from './guest/identity.ts'
export {
  hasAddress,
  interfaceSettings,
  isWireless,
  portsOf,
  readInterface,
  readNetworkChanges,
  usersOf,
  withUnder,
  type Interface,
  type InterfaceChange,
} from './interfaces.ts'
export {
  aclByPath,
  inOneSpelling,
  hiddenLine,
  isRawKey,
  keptLine,
  rawSettings,
  withoutSecretLines,
  rolesIn,
  settingsById,
  settingsIn,
  type KeptSettings,
} from './kept-settings.ts'
export { judgeKernel, type KernelState } from './kernel.ts'
export { isNetworkKey, parseNetwork, parseNetworks, type Network } from './guest/networks.ts'
export { isOff, isOn, parseProperty, printProperty, withOption, type Property } from './property.ts'
export type * from './pass-through-replies.ts'
export { isAtLeast } from './releases.ts'
export type * from './replies.ts'
export { isSnapshotName, suggestSnapshotName } from './guest/snapshot-name.ts'
export { inGib, parseSize, printSize, sizeText } from './size.ts'
export { bytesIn, parseTypedSize, typedInGib, type SizeUnit } from './typed-size.ts'
export { keepsFiles } from './storage-kinds.ts'
export { capacityOf, usageRatio, freeOf } from './storage-room.ts'
export { isUploadName, uploadName, type UploadContent } from './upload-name.ts'
export { isPublicKeyLine } from './public-key.ts'
export { parseUpid, printUpid, type Upid } from './upid.ts'
export { bootDifference, type BootDifference } from './guest/boot-difference.ts'
export { baseOf, isCloudInitVolume, ownerOfVolume, parseVolume, printVolume, type Volume } from './volume.ts'
export { keysOf } from './ssh-keys.ts'
export {
  agentIsOn,
  isEnabled,
  isOffByDefault,
  memoryIn,
  parseAgent,
  parseCpuType,
  parseStartup,
  settingOf,
  withDefaultKey,
} from './guest/guest-settings.ts'
export { canRevert, checkGuestRevert, pathsIn, revertibleKeys, type Obstacle } from './revert.ts'
