import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'

/** The data directory of a release after a power failure, as `tools/record-release.ts` has recorded it. */
export type Recording = {
  commit: string
  recordedAt: number
  cookies: Record<string, string>
  /** The content of each file, in base64. */
  files: Record<string, string>
}

const directory = join(import.meta.dirname, 'recordings')

/** A format is the number of a release's last migration, such as `0036`. */
export const recordingPath = (format: string): string => join(directory, `${format}.json.gz`)

export const recordedFormats = (): string[] => readdirSync(directory).map((file) => file.replace('.json.gz', ''))

/** Writes the recorded files into a new directory, which the caller removes. */
export function unpackRecording(format: string): Recording & { dataDir: string } {
  const recording: Recording = JSON.parse(gunzipSync(readFileSync(recordingPath(format))).toString())
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-earlier-'))
  for (const [file, text] of Object.entries(recording.files))
    writeFileSync(join(dataDir, file), Buffer.from(text, 'base64'))
  return { ...recording, dataDir }
}
