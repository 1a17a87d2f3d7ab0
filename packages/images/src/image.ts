/** x86-64-v1 to v3, as defined by the psABI. */
export type CpuLevel = 1 | 2 | 3

export type Firmware = 'bios' | 'uefi' | 'secure-boot'

/** A distribution's cloud image: where to download it, and the properties of the system inside. */
export type CloudImage = {
  /** The id is stored in the notes of templates, so it must never be reused. */
  id: string
  name: string
  /**
   * For vendors that give each build its own name. Group 1 of `pattern` is the build in the index, and replaces
   * `{build}` in `url`. null if builds are deleted after a few days.
   */
  builds: { index: string; pattern: RegExp; url: string } | null
  /** The permanent URL of the newest build; null if it must be looked up in the index. */
  latest: string | null
  /** The checksum file next to the image; `{file}` is the image's own name, `{build}` its build. */
  sums: string
  /** The name of the default user. */
  user: string
  cpu: CpuLevel
  /** Supported firmware; the first one is used. */
  firmware: readonly Firmware[]
  /** `serial`: the VGA console stays empty. */
  console: 'screen' | 'serial'
  /** Whether the QEMU guest agent is installed. */
  agent: boolean
  /** Approximate size of the download in bytes. null: not known. */
  download: number | null
  /** The smallest disk with which the first start succeeds, in GiB. */
  minGib: number
  /** The most important thing to know in advance (text `image.trouble-…`). */
  trouble: string
  /** When the URLs and properties were last verified. */
  checked: string
}

/** The defaults for catalogue entries. */
export const imageDefaults = {
  cpu: 1,
  firmware: ['bios', 'uefi', 'secure-boot'],
  console: 'screen',
  agent: false,
  minGib: 8,
  checked: '2026-10-27',
} as const
