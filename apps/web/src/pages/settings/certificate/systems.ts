import type { RootFile } from '@steward/contracts'

/** How an operating system installs a root certificate: the file format, and the command if a step has one. */
export type OperatingSystem = {
  id: 'ios' | 'android' | 'windows' | 'macos' | 'linux' | 'pve'
  file: RootFile | null
  steps: readonly StepKey[]
  command?: { step: StepKey; text: string }
}
type StepKey = `${'ios' | 'android' | 'windows' | 'linux'}-${1 | 2 | 3}` | `macos-${1 | 2}` | 'pve-1'

const keychain = '~/Library/Keychains/login.keychain-db'

export const operatingSystems: readonly OperatingSystem[] = [
  { id: 'ios', file: 'mobileconfig', steps: ['ios-1', 'ios-2', 'ios-3'] },
  { id: 'android', file: 'crt', steps: ['android-1', 'android-2', 'android-3'] },
  { id: 'windows', file: 'crt', steps: ['windows-1', 'windows-2', 'windows-3'] },
  {
    id: 'macos',
    file: 'crt',
    steps: ['macos-1', 'macos-2'],
    command: {
      step: 'macos-2',
      text: `security add-trusted-cert -r trustRoot -k ${keychain} ~/Downloads/steward-root.crt`,
    },
  },
  {
    id: 'linux',
    file: 'crt',
    steps: ['linux-1', 'linux-2', 'linux-3'],
    command: {
      step: 'linux-2',
      text: 'mkdir -p ~/.pki/nssdb && certutil -d sql:$HOME/.pki/nssdb -A -t C,, -n Steward -i ~/Downloads/steward-root.crt',
    },
  },
  { id: 'pve', file: null, steps: ['pve-1'] },
]

/** Detects this device's operating system. An iPad claims to be a Mac, but no Mac has a touch screen. */
export function detectOperatingSystem({ userAgent, maxTouchPoints }: Navigator): OperatingSystem['id'] {
  if (/iPhone|iPad/.test(userAgent) || (/Mac OS X/.test(userAgent) && maxTouchPoints > 1)) return 'ios'
  if (/Android/.test(userAgent)) return 'android'
  if (/Windows/.test(userAgent)) return 'windows'
  return /Mac OS X/.test(userAgent) ? 'macos' : 'linux'
}
