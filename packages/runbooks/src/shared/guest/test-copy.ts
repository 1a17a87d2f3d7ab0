/** The only pool in which the token of restore tests may create and remove guests. */
export { restoreTestPool as testPool } from '@steward/contracts'
/** Far above the VMIDs that PVE suggests, so that a copy never takes one that a user is about to use. */
export const testVmids = { first: 999_000_001, last: 999_000_099 }

export const isTestVmid = (vmid: number): boolean => vmid >= testVmids.first && vmid <= testVmids.last

export const copyName = (original: number): string => `restore-test-${original}`

/** Whether a guest is a test's copy. While PVE restores one, it has no name or PVE's default one. */
export const isTestCopy = ({ vmid, name }: { vmid: number; name?: string | undefined }): boolean =>
  isTestVmid(vmid) && (name === undefined || /^(?:restore-test-|VM |CT)\d+$/.test(name))
