import { lastWords, oneOf, readFrame, shortName, type Frame } from './frame.ts'
import { parsePlan, type PlannedPackage } from './parse-plan.ts'
import { parseNeedsReboot } from './parse-reboot.ts'
import type { GuestSystem, UpdateCount } from '../../reader/guest-reports.ts'

const maxWordsLength = 2000

type Release = { id: string; name: string; version: string }

function readRelease(frame: Frame): Release | null {
  const field = (key: string) =>
    shortName(
      frame
        .section('system')
        ?.find((line) => line.startsWith(`${key}=`))
        ?.slice(key.length + 1)
        .replaceAll(/["']/g, '') ?? '',
    )
  const id = field('ID')
  const name = field('NAME').replace(/ GNU\/Linux$/, '') || id
  return id === '' ? null : { id, name, version: field('VERSION_ID') }
}

const toSystem = ({ id, name, version }: Release): GuestSystem => ({ id, name: shortName(`${name} ${version}`.trim()) })

/** Each distribution has one package whose version, or whose origin, names its release. */
function newReleaseOf({ id, name, version }: Release, packages: PlannedPackage[]): string | null {
  // These number their releases with two parts. Elsewhere the second part is an ordinary update.
  const pattern = ['ubuntu', 'alpine', 'opensuse-leap'].includes(id) ? /^\d+\.\d+/ : /^\d+/
  const names = [`${id}-release`, `${id}-release-common`, 'base-files', 'openSUSE-release', 'redhat-release']
  const marker = packages.find((pkg) => names.includes(pkg.name))
  if (!marker || /tumbleweed|slowroll/.test(id)) return null
  if (marker.name === 'base-files' && id !== 'debian' && id !== 'ubuntu') return null
  const offered = id === 'ubuntu' ? /Ubuntu:([\d.]+)/.exec(marker.origins ?? '')?.[1] : marker.to.replace(/^\d+:/, '')
  const [before, after] = [version, offered ?? ''].map((text) => pattern.exec(text)?.[0])
  return before && after && before !== after ? shortName(`${name} ${after}`) : null
}

/** apt's words for a repository with another origin or code name, and zypper's for one with another key. */
const changedRepository = /changed its '\w+' value|New repository or package signing key/

/** Reads the output of the verb `count`. Anything but a whole report is a failure, never "no updates". */
export function parseUpdateCount(output: string): UpdateCount {
  const frame = readFrame(output, 'count')
  if (!frame) {
    const words = lastWords(output.slice(-maxWordsLength).split('\n').slice(-12), maxWordsLength)
    return { kind: 'failed', system: null, reason: 'unreadable', words }
  }
  const release = readRelease(frame)
  const system = release && toSystem(release)
  const words = lastWords(frame.section('words') ?? [], maxWordsLength)
  const unsupported = oneOf(['appliance', 'no-package-manager', 'read-only'], frame.fact('unsupported'))
  const failure = oneOf(['refresh', 'locked', 'interrupted', 'unreadable'], frame.fact('failed'))

  // To a confined script, programs seem to be missing and files read-only.
  const isDenied = (unsupported && unsupported !== 'appliance') || /Permission denied|not permitted/.test(words)
  if (frame.fact('confined') !== undefined && isDenied) return { kind: 'failed', system, reason: 'confined', words }
  if (unsupported) return { kind: 'unsupported', system, reason: unsupported }
  if (failure)
    return { kind: 'failed', system, reason: changedRepository.test(words) ? 'repository-changed' : failure, words }

  const plan = parsePlan(frame)
  const digest = frame.fact('digest') ?? ''
  if (!plan || !/^[0-9a-f]{64}$/.test(digest)) {
    const shown = lastWords((frame.section('plan') ?? []).slice(-12), maxWordsLength)
    return { kind: 'failed', system, reason: 'unreadable', words: shown }
  }
  return {
    kind: 'counted',
    system: system ?? { id: 'linux', name: 'Linux' },
    ...plan,
    packages: plan.packages.map(({ name, from, to, isSecurity }) => ({ name, from, to, isSecurity })),
    newRelease: release && newReleaseOf(release, plan.packages),
    needsReboot: parseNeedsReboot(frame),
    digest,
  }
}
