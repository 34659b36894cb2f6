use std::any::Any;
use std::ffi::{CStr, c_char, c_int, c_void};
use std::mem;
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, Mutex, PoisonError};

use super::ffi::{self, Owned};
use crate::{Result, Stage, Timing, switches};

/// The settings of calls, and the means to cancel them. Share it to cancel from another thread.
pub struct Job<'a> {
    // An Arc keeps its address, and stays valid for the library's pointer while the job moves.
    state: Arc<State<'a>>,
}

type Progress<'a> = Box<dyn FnMut(Stage, f64) + Send + 'a>;

struct State<'a> {
    handle: Owned<ffi::Job>,
    progress: Mutex<Option<Progress<'a>>>,
    // They are logged after the call, because a logger may panic.
    warnings: Mutex<Vec<String>>,
    // A panic must not unwind through the library, so it is resumed after the call.
    panic: Mutex<Option<Box<dyn Any + Send>>>,
}

impl<'a> Job<'a> {
    /// Makes a job that uses all cores.
    pub fn new() -> Self {
        let mut handle = Owned::default();
        // SAFETY: The output is a valid place.
        unsafe { ffi::check(ffi::zkp_job_new(&mut handle.0)) }
            .expect("only its allocation can fail");
        let state = Arc::new(State {
            handle,
            progress: Mutex::default(),
            warnings: Mutex::default(),
            panic: Mutex::default(),
        });
        // SAFETY: No call uses the job. The state owns the handle, so it outlives each callback.
        unsafe {
            ffi::zkp_job_set_warning(state.handle.0, warn, Arc::as_ptr(&state).cast_mut().cast())
        };
        Self { state }.reduce_inputs(switches::reduces_inputs())
    }

    /// Overrides `ZKP_REDUCE_INPUTS`. With `true`, an input with a magnitude of r or more is taken
    /// modulo r, as in snarkjs. By default it is refused, because it would become another number.
    pub fn reduce_inputs(self, reduce: bool) -> Self {
        // SAFETY: No call uses the job, because it is not borrowed.
        unsafe { ffi::zkp_job_set_reduce_inputs(self.state.handle.0, reduce.into()) };
        self
    }

    /// Limits the threads of each call, including the caller's.
    pub fn threads(self, count: u32) -> Self {
        // SAFETY: No call uses the job, because it is not borrowed.
        unsafe { ffi::zkp_job_set_threads(self.state.handle.0, count) };
        self
    }

    /// Sets the timing of each call, in place of [`super::Circuit::timing`].
    pub fn timing(self, timing: Timing) -> Self {
        let name = format!("{timing}\0");
        // SAFETY: No call uses the job, because it is not borrowed. The name ends with a zero.
        unsafe { ffi::check(ffi::zkp_job_set_timing(self.state.handle.0, name.as_ptr().cast())) }
            .expect("libzkp knows each timing");
        self
    }

    /// Reports the finished fraction of each stage, on any thread. If the function panics, the job
    /// is cancelled, and the call panics.
    pub fn on_progress(self, progress: impl FnMut(Stage, f64) + Send + 'a) -> Self {
        *lock(&self.state.progress) = Some(Box::new(progress));
        let context = Arc::as_ptr(&self.state).cast_mut().cast();
        // SAFETY: No call uses the job. The state owns the handle, so it outlives each callback.
        unsafe { ffi::zkp_job_set_progress(self.state.handle.0, report, context) };
        self
    }

    /// Makes the current and future calls of this job end soon with `Code::Cancelled`.
    pub fn cancel(&self) {
        self.state.cancel();
    }

    pub(super) fn run(&self, call: impl FnOnce(*const ffi::Job) -> Result<()>) -> Result<()> {
        let result = call(self.state.handle.0);
        let warnings = mem::take(&mut *lock(&self.state.warnings));
        for warning in warnings {
            log::warn!("{warning}");
        }
        let panic = lock(&self.state.panic).take();
        panic.map_or(result, |payload| panic::resume_unwind(payload))
    }
}

impl Default for Job<'_> {
    fn default() -> Self {
        Self::new()
    }
}

impl State<'_> {
    fn cancel(&self) {
        // SAFETY: The handle is alive, and any thread may cancel it.
        unsafe { ffi::zkp_job_cancel(self.handle.0) }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

unsafe extern "C" fn warn(context: *mut c_void, line: *const c_char, _size: usize) {
    // SAFETY: new() has passed this pointer, and the running call borrows the job. The line ends with
    // a zero, and is valid during this call.
    let (state, line) = unsafe { (&*context.cast::<State>(), CStr::from_ptr(line)) };
    lock(&state.warnings).push(line.to_string_lossy().into());
}

unsafe extern "C" fn report(context: *mut c_void, stage: c_int, fraction: f64) {
    // SAFETY: on_progress() has passed this pointer, and the running call borrows the job.
    let state = unsafe { &*context.cast::<State>() };
    let stage = if stage == ffi::STAGE_WITNESS { Stage::Witness } else { Stage::Proof };
    let mut progress = lock(&state.progress);
    let Some(function) = progress.as_mut() else { return };
    if let Err(payload) = panic::catch_unwind(AssertUnwindSafe(|| function(stage, fraction))) {
        *progress = None;
        *lock(&state.panic) = Some(payload);
        state.cancel();
    }
}
