export { disksOf, survivalOf, type Carrier, type Survival } from './carrier.ts'
export { contentsOf, findDevice, isBootPartition, physicalDisksOf, type PhysicalDisk } from './devices.ts'
export {
  diskLayoutOf,
  isStorageOn,
  storageSetting,
  storagesServedBy,
  type DiskLayout,
  type DiskSources,
} from './layout.ts'
export { carrierOfSource, dataSourcesOf, forecastLoss, type GuestData, type GuestLoss, type Loss } from './loss.ts'
export { carrierOfPath } from './paths.ts'
export {
  hasFullCopy,
  isOnRemoteDisks,
  membersOfPool,
  poolOf,
  remoteDisksOf,
  type Pool,
  type PoolMember,
} from './pools.ts'
export { zfsPoolOf } from './pool-of-storage.ts'
export { diskReportOf, type DiskReport } from './report.ts'
export { savedDiskLayout, savedDiskReport, savedGuestData } from './saved.ts'
export { bootAbilityOf, onlyBootableDisk, rootPoolOf } from './boot.ts'
export { countBeforeGrowth, sectorTrendDays, wearOf, type DiskHistory } from './health.ts'
export { isOnController, linksOf } from './controllers.ts'
