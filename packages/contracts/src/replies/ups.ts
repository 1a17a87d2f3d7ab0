import { z } from 'zod'

export const UpsGap = z
  .enum(['off', 'bypass', 'overload'])
  .describe('Why a UPS would not bridge a power cut: its outlets are off, it is bypassed, or its load is too high.')
export type UpsGap = z.infer<typeof UpsGap>

export const UpsReading = z
  .object({
    source: z
      .enum(['mains', 'battery', 'calibration'])
      .describe('`calibration`: the UPS is testing its battery, although there is mains power.'),
    isLow: z.boolean().describe('The UPS calls its battery low (`LB`).'),
    isForced: z.boolean().describe('NUT has begun its own shutdown (`FSD`), and will cut the power.'),
    isWorn: z.boolean().describe('The UPS asks for a new battery (`RB`).'),
    isDischarging: z.boolean(),
    gap: UpsGap.exactOptional(),
    model: z.string().nullable().describe('Untrusted input.'),
    chargePercent: z.number().nullable(),
    loadPercent: z.number().nullable(),
    runtimeSec: z.number().nullable().describe('As the UPS estimates it; null if it does not.'),
    untilLowSec: z.number().nullable().describe('The part of the runtime before the battery is low.'),
  })
  .describe('What a NUT server reports about a UPS.')
export type UpsReading = z.infer<typeof UpsReading>

export const UpsFailure = z
  .enum(['no-answer', 'not-nut', 'stale', 'unknown-ups', 'denied', 'no-status'])
  .describe('`stale`: the NUT server has lost contact with the UPS. `no-status`: it names no power source.')
export type UpsFailure = z.infer<typeof UpsFailure>

export const UpsRehearsal = z
  .object({
    state: z
      .enum(['waiting', 'checking', 'on-battery', 'passed', 'failed'])
      .describe('`waiting`: for the plug to be pulled. `on-battery`: for it to be put back.'),
    startedAt: z.number(),
    noticedAt: z.number().nullable(),
    endedAt: z.number().nullable(),
    unreachable: z.array(z.string()).nullable().describe('The nodes and storages that were lost; null until checked.'),
    isNotified: z.boolean(),
    runtimeSec: z.number().nullable(),
    failure: z
      .enum(['not-noticed', 'reported-as-mains', 'silent', 'unreachable', 'too-short', 'too-long', 'low'])
      .nullable(),
  })
  .describe('A power cut that the user causes on purpose. Only a low battery starts the shutdown meanwhile.')
export type UpsRehearsal = z.infer<typeof UpsRehearsal>

export const ShutdownEstimate = z.object({
  expectedSec: z.number(),
  worstSec: z.number().describe('If all guests hang until their timeouts.'),
  guestsSec: z.number().describe('The expected time until the nodes begin to shut down.'),
})
export type ShutdownEstimate = z.infer<typeof ShutdownEstimate>

export const UpsStatus = z
  .object({
    reading: UpsReading.nullable().describe('null while the UPS cannot be read.'),
    failure: z.object({ reason: UpsFailure, since: z.number() }).nullable(),
    outage: z
      .object({
        since: z.number(),
        shutdownAt: z.number().nullable().describe('null if no shutdown is going to begin by time.'),
        lowAt: z.number().nullable(),
        canWait: z.boolean().describe('The battery allows five more minutes.'),
        charges: z.array(z.object({ at: z.number(), percent: z.number() })),
      })
      .nullable()
      .describe('Set while the UPS is on battery, or was when it last answered.'),
    automatic: ShutdownEstimate.extend({
      waitSec: z.number().describe('The time on battery after which the shutdown begins.'),
      isReady: z.boolean().describe('It `canRun`, and the UPS would keep the nodes on meanwhile.'),
      canRun: z.boolean().describe('The last check has found the token and the plan working.'),
      run: z.int().nullable().describe('The automatic shutdown that has not ended yet.'),
    })
      .nullable()
      .describe('null while the automatic shutdown is off.'),
    rehearsal: UpsRehearsal.nullable().describe('The current or the last one.'),
  })
  .describe('The UPS of a cluster.')
export type UpsStatus = z.infer<typeof UpsStatus>

export const UpsSettings = z.object({
  address: z.string().nullable().describe('The NUT server as `host` or `host:port`; null if there is no UPS.'),
  name: z.string().nullable().describe('The name of the UPS on that server.'),
  token: z.string().nullable().describe('The API token of the automatic shutdown.'),
  mayChange: z.boolean(),
})
export type UpsSettings = z.infer<typeof UpsSettings>

export const UpsProbe = z.object({
  names: z.array(z.string()).describe('All UPS devices of the server.'),
  name: z.string().nullable().describe('The one that was read: the requested one, or else the first.'),
  reading: UpsReading.nullable(),
  failure: UpsFailure.nullable(),
})
export type UpsProbe = z.infer<typeof UpsProbe>
