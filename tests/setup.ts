/** Runs before every test file: seeds fast-check, so that a property that fails once fails again. PROPERTY_SEED draws other cases. */
import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });
