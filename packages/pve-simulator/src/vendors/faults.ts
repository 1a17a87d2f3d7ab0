/**
 * A simulated fault at a vendor's host. With `other-file`, the download does not match the checksum. With `published`,
 * a new build appears under the same name between reading the checksum and downloading.
 */
export type VendorFault = 'away' | 'slow' | 'broken' | 'other-file' | 'published'
export const vendorFaultKinds: readonly VendorFault[] = ['away', 'slow', 'broken', 'other-file', 'published']
