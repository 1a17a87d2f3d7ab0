import type { FieldOptions } from '../../form/field-types.ts'
import { text } from '../../form/fields.ts'
import { say } from '../../say.ts'

/** A field for the CPU limit: a number of CPUs, with decimals. null removes the limit; left out, it does not change. */
export const cpuLimitField = (options: FieldOptions = {}) =>
  text({
    label: 'cpu-limit.limit',
    help: 'cpu-limit.none',
    // PVE's maximum for a VM is 128. Its "0" means no limit, which is an empty field here.
    pattern: /^(?=.*[1-9])(\d{1,2}|1[01]\d|12[0-7])(\.\d{1,2})?$|^128$/,
    rule: say('cpu-limit.rule'),
    current: ({ cpulimit }) => (Number(cpulimit ?? 0) === 0 ? '' : (cpulimit ?? '')),
    ...options,
  })
    .nullable()
    .optional()
