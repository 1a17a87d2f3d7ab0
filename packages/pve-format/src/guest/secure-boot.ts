import { isPveTrue, parseProperty } from '../property.ts'

/**
 * The first release in this version's series whose API enrolls all three certificates of 2023. They came with
 * qemu-server 8.4.6 and 9.1.5.
 */
export const enrollsCertificatesSince = (version: string): string => (version.startsWith('8.') ? '8.4.18' : '9.1.7')

export const enrollsCertificates = (version: string): boolean =>
  version.localeCompare(enrollsCertificatesSince(version), 'en', { numeric: true }) >= 0

/** The markers `2023` and `2023w` stand for only some of them (qemu-server: src/PVE/QemuServer/OVMF.pm). */
export function lacksSecureBootCertificates(efiDisk: string | undefined): boolean {
  const { options } = parseProperty(efiDisk ?? '')
  // The old format of 2 MiB has no Secure Boot.
  return options['efitype'] === '4m' && isPveTrue(options['pre-enrolled-keys']) && options['ms-cert'] !== '2023k'
}
